using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Scuttlegen;
using Scuttlegen.Encryption;

namespace ReleaseProgram;

/// <summary>Peers of one workshop in this process. The first one is the owner, and everybody may write.</summary>
public sealed class WorkshopRoom
{
    private const int MostListedUpdates = 50;
    private static readonly JsonSerializerOptions Json = new(Sample.WholeJson) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    private readonly InMemoryNetwork _network = new();

    public static Genesis CommonGenesis { get; } = Genesis.Create(PeerOf(1), "Workshop", AccessRole.Writer, new byte[Genesis.NonceSize]);

    public Clock Clock { get; } = new();

    public Genesis Genesis { get; init; } = CommonGenesis;

    public bool IsEncrypted { get; init; }

    public static PeerId PeerOf(int number)
    {
        using var key = Identities.KeyOf(number);
        return key.Peer;
    }

    /// <summary>Waits until the stores have the same updates, the same cut and the same state.</summary>
    public static Task MeetAsync(params WorkshopStore[] stores) => Waiting.UntilAsync(
        () => stores.Select(Summarize).Distinct().Count() == 1, () => string.Join(" and ", stores.Select(Summarize)));

    /// <summary>What a store holds. Of a long history, it gives only a hash.</summary>
    public static IReadOnlyList<string> Describe<TState>(Store<TState> store, Func<TState, object> show)
    {
        var updates = store.History.SelectMany(static update => update.Action is ActionGroup ? update.GetParts() : [update])
            .Select(Describe).ToList();
        if (updates.Count > MostListedUpdates)
            updates = ["hash of updates " + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', updates))))];
        return
        [
            $"store {store.StoreId}",
            string.Create(CultureInfo.InvariantCulture, $"updates {store.History.Count} after {store.Statistics.UpdatesCut} that were cut"),
            $"hash {store.ComputeStateHash()}",
            $"state {JsonSerializer.Serialize(show(store.State), Json)}",
            .. updates,
        ];
    }

    public static IReadOnlyList<string> Describe(WorkshopStore store) => Describe(store, static state => new
    {
        state.Jobs,
        state.Wins,
        Notes = state.Notes.ToString(),
        state.Catalogue,
        state.Access.MinimumVersion,
        Roles = state.Access.Grants.Select(static grant => $"{grant.Key}: {grant.Value.Role} by {grant.Value.By}"),
    });

    /// <summary>The options of a peer that hears nobody.</summary>
    /// <param name="path">Its log; <see langword="null"/> for none.</param>
    public StoreOptions Alone(StoreOptions options, int number, string? path)
    {
        options = Log.Quick(options with { Genesis = Genesis, TimeProvider = Clock }).UseEd25519(Identities.KeyOf(number));
        if (IsEncrypted) options = options.UseRoomKey(Identities.RoomKey());
        return path is null ? options : options.UseSqlite(path);
    }

    /// <summary>The options of a peer in this room.</summary>
    public StoreOptions Join(StoreOptions options, int number, string? path) =>
        Alone(options, number, path).UseTransport(_network.Connect());

    public ValueTask<WorkshopStore> OpenAsync(int number, string? path = null) => WorkshopStore.OpenAsync(o => Join(o, number, path));

    /// <summary>Cuts all that a store has.</summary>
    public async Task CutAsync<TState>(Store<TState> store, bool forgets = false)
    {
        Clock.Advance();
        var options = new CutOptions { OlderThan = TimeSpan.Zero };
        _ = await store.CutAsync(forgets ? options with { Remember = TimeSpan.Zero } : options)
            ?? throw new InvalidOperationException("There was nothing to cut.");
        Clock.Advance();
    }

    private static string Summarize(WorkshopStore store) =>
        $"{store.Statistics.UpdatesCut} cut, {store.History.Count} updates, state {store.ComputeStateHash()}";

    private static string Describe(Update update)
    {
        // Actions of the library may gain members.
        var action = update.Action switch
        {
            null => "nothing",
            Typed typed => JsonSerializer.Serialize(typed.Edit.Text, Json),
            var own when own.GetType().Assembly == typeof(WorkshopRoom).Assembly => JsonSerializer.Serialize(own, own.GetType(), Json),
            var other => other.GetType().Name,
        };
        return string.Create(
            CultureInfo.InvariantCulture,
            $"update {update.Stamp} {update.Sequence} {update.Timestamp.ToUnixTimeMilliseconds()} {update.Kind ?? "unreadable"} {action}");
    }
}
