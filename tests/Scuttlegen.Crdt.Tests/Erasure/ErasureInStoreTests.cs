using System.Reflection;
using System.Text;
using System.Text.Json;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Follows the documented steps of an erasure with every CRDT of the library, and searches the files of two peers.</summary>
public sealed class ErasureInStoreTests : IDisposable
{
    private const string Secret = "ann@example.org";

    // A store saves its state only after so many updates.
    private const int UpdatesToSave = 1000;

    private static readonly PropertyInfo[] Members = [.. typeof(Catalogue).GetProperties().Where(static p => IsCrdt(p.PropertyType))];

    private static readonly string[] CannotErase = ["Max", "Min", "Grown", "TwoPhase"];

    private static readonly string[] NeedEraseHidden =
        ["RemoveWins", "LastWrites", "InnerCounters", "Counts", "Marks", "WaitingText", "WaitingList", "Tree"];

    // These take no keys, elements or values: they hold numbers and the ids of peers.
    private static readonly Type[] HoldNoData =
    [
        typeof(GCounter), typeof(PNCounter), typeof(ResettableCounter), typeof(BoundedCounter),
        typeof(OneWayFlag), typeof(EWFlag), typeof(DWFlag),
    ];

    private static readonly CutOptions Forgetting = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-erasure-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Every_CRDT_of_the_library_has_a_case()
    {
        var library = typeof(Dot).Assembly.GetExportedTypes().Where(static type => type is { IsNested: false, IsInterface: false });
        var cases = Members.Select(static member => member.PropertyType)
            .Select(static type => type.IsGenericType ? type.GetGenericTypeDefinition() : type);
        Assert.Empty(library.Where(IsCrdt).Except(cases).Except(HoldNoData));
    }

    [Fact]
    public async Task After_the_steps_only_the_types_that_cannot_erase_hold_the_secret()
    {
        await RunAsync(cuts: false, [.. Members.Select(static member => member.Name)], static store =>
        {
            store.Dispatch(Write(store.State));
            store.Dispatch(new SecretMoved(store.State.List.PrepareMove(0, 2)));
        });
        await RunAsync(cuts: true, [.. CannotErase, .. NeedEraseHidden], static store => store.Dispatch(Remove(store.State)));
        var erased = await RunAsync(cuts: true, CannotErase, static store => store.Dispatch(new HiddenErased()));

        // JSON has the usual form of a text, and the files have the compact one.
        var json = JsonSerializer.SerializeToElement(erased, WholeJson.Options);
        var states = json.EnumerateObject().Where(static member => member.Value.ValueKind == JsonValueKind.Object)
            .Select(static member => member.Value.GetProperty("state").GetBytesFromBase64());
        Assert.Equal(CannotErase.Order(), HoldersIn([Encoding.UTF8.GetBytes(json.GetRawText()), .. states]));

        const string Kept = CatalogueReducers.Kept;
        Assert.Equal(Kept, erased.LastWrites[Kept]);
        Assert.Equal(1, erased.Counts[Kept]);
        Assert.Equal(1, erased.InnerCounters[Kept][Kept].Value);
        Assert.Equal(Kept, Assert.Single(erased.Tree).Value);
        Assert.Equal([Kept, Kept], erased.List);
    }

    private static bool IsCrdt(Type type) =>
        type.GetInterfaces().Any(static face => face.IsGenericType && face.GetGenericTypeDefinition() == typeof(ICrdt<>));

    private static string Of(string member) => Catalogue.SecretOf(member, Secret);

    private static SecretWritten Write(Catalogue state) => new(
        Secret,
        state.Text.PrepareInsert(0, Of("Text")),
        state.Marks.PrepareEdits(
            state.Text, [new(0, 0, Of("Text"))], [new(0, 3, "link", Of("Marks")), new(1, 3, "comment:" + Of("Marks"), "true")])[0].Marks,
        ReplicatedText.Empty.Insert(0, "a", Peers.Dot(0, 1)).Value.PrepareInsert(1, Of("WaitingText")),
        state.List.PrepareInsert(0, Of("List"), CatalogueReducers.Kept, CatalogueReducers.Kept),
        ReplicatedList<string>.Empty.Insert(0, "a", Peers.Dot(0, 1)).Value.PrepareInsert(1, Of("WaitingList")));

    private static SecretRemoved Remove(Catalogue state) => new(
        Secret,
        state.Values.Observe(),
        state.AddWins.Observe(Of("AddWins")),
        state.Registers.Observe(Of("Registers")),
        state.Flags.Observe(Of("Flags")),
        state.InnerCounters[CatalogueReducers.Kept].Observe(Of("InnerCounters")),
        state.Sets.Observe(Of("Sets")),
        state.Counts.Observe(Of("Counts")),
        state.Text.PrepareDelete(0, state.Text.Length),
        state.List.PrepareRemove(2),
        state.Tree.First().Id);

    /// <summary>The members whose secrets are in the bytes, as UTF-8 or UTF-16.</summary>
    private static IEnumerable<string> HoldersIn(byte[][] contents) => Members.Select(static member => member.Name).Where(member =>
        new[] { Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode }.Any(encoding =>
            contents.Any(bytes => bytes.AsSpan().IndexOf(encoding.GetBytes(Of(member).TrimStart())) >= 0))).Order();

    /// <summary>Dispatches on the cutter, and asserts which members' secrets the files of both peers hold then.</summary>
    private async Task<Catalogue> RunAsync(bool cuts, string[] holders, Action<CatalogueStore> dispatch)
    {
        Catalogue state;
        var network = new InMemoryNetwork();
        await using (var cutter = await OpenAsync("cutter", network))
        await using (var other = await OpenAsync("other", network))
        {
            dispatch(cutter);
            if (cuts)
            {
                Assert.NotNull(await cutter.CutAsync(Forgetting, Cancel));
                Assert.True(File.Exists(LogOf("cutter") + "-wal"));
                Assert.Equal(holders.Order(), HoldersInFiles("cutter"));

                // The other peer stores the cut in the background.
                await Eventually.Holds(
                    () => holders.Order().SequenceEqual(HoldersInFiles("other")), () => string.Join(", ", HoldersInFiles("other")));
            }

            for (var tick = 0; tick < UpdatesToSave; tick++) cutter.Dispatch(new CatalogueTicked());
            await Eventually.Holds(() => other.State.Ticks == cutter.State.Ticks);
            Assert.Equal(cutter.ComputeStateHash(), other.ComputeStateHash());
            state = other.State;
        }

        foreach (var peer in new[] { "cutter", "other" })
        {
            Assert.True(File.Exists(LogOf(peer) + "-state"));
            Assert.Equal(holders.Order(), HoldersIn([.. FilesOf(peer).Select(File.ReadAllBytes)]));
        }

        return state;
    }

    private ValueTask<CatalogueStore> OpenAsync(string peer, InMemoryNetwork network) =>
        CatalogueStore.OpenAsync(o => o.UseSqlite(LogOf(peer)).UseTransport(network.Connect()).AllowUnsigned(), Cancel);

    private string LogOf(string peer) => Path.Combine(_folder.CreateSubdirectory(peer).FullName, "log.db");

    private string[] FilesOf(string peer) => Directory.GetFiles(Path.Combine(_folder.FullName, peer));

    // The lock file cannot be read while the store is open.
    private IEnumerable<string> HoldersInFiles(string openPeer) =>
        HoldersIn([.. FilesOf(openPeer).Where(static path => !path.EndsWith("-lock", StringComparison.Ordinal)).Select(ReadShared)]);

    private static byte[] ReadShared(string path)
    {
        try
        {
            return OpenFiles.Read(path);
        }
        catch (FileNotFoundException)
        {
            // The store has just deleted its saved state.
            return [];
        }
    }
}
