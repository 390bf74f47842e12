using System.Text.Json;
using ReleaseProgram;
using Scuttlegen.Crdt;

namespace Scuttlegen.Releases.Tests;

/// <summary>Texts that this version edits, read by the code of a release.</summary>
public sealed class ReleasedTextTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-texts-");

    public static TheoryData<string, string> Releases => Release.With([("texts", Path.Combine("peer", "Scuttlegen.Crdt.dll"))]);

    public static TheoryData<string> ReleasesWithOneKindOfAnchor => [.. Release.Before("0.3.0")];

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>The release reduces the same log to a state with the same hash.</summary>
    [Theory]
    [MemberData(nameof(Releases))]
    public async Task Edits_in_a_log_lead_to_the_same_state(string version, string _)
    {
        var path = Path.Combine(_folder.FullName, "board.sqlite");
        var network = new InMemoryNetwork();
        await using (var ann = await BoardStore.OpenAsync(o => Log.Quick(Log.Unsigned(o)).UseSqlite(path).UseTransport(network.Connect())))
        await using (var ben = await BoardStore.OpenAsync(o => Log.Quick(Log.Unsigned(o)).UseTransport(network.Connect())))
        {
            var random = new Random(1);
            for (var edit = 0; edit < 200; edit++)
                (edit % 2 == 0 ? ann : ben).Dispatch(board => new NotesEdited(Next(board.Notes, random)));
            await PlainLog.MeetAsync(ann, ben, 200);
            await ann.FlushAsync();
        }

        var present = await Log.OfBoard("texts", static _ => Task.CompletedTask, Log.Unsigned).DescribeAsync(path);
        Assert.Contains(present, static line => line.StartsWith("hash ", StringComparison.Ordinal) && line.Length > 60);
        Assert.Equal(WithoutRemarks(present), WithoutRemarks(await DescribeByAsync(new Release(version).Assemblies, path)));
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Values_are_read_and_written_again(string version, string _)
    {
        var assemblies = new Release(version).Assemblies;
        var random = new Random(2);
        var text = ReplicatedText.Empty;
        for (ulong edit = 1; edit <= 300; edit++)
        {
            var (next, delta) = text.Apply(Next(text, random), new Dot(WireSamples.Author, edit, 0));
            text = next;
            Check(delta);
        }

        Check(text);

        void Check<T>(T value)
        {
            var json = JsonSerializer.Serialize(value);
            var type = assemblies.TypeOf(typeof(T));
            Assert.Equal(json, JsonSerializer.Serialize(JsonSerializer.Deserialize(json, type), type));
        }
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void The_edits_of_a_large_change_give_the_same_text(string version, string _)
    {
        var assemblies = new Release(version).Assemblies;
        ReplicatedText text = ReplicatedText.Empty.Insert(0, "teh plan\ncall\nbuy\nteh end", new Dot(WireSamples.Author, 1, 0));
        var wanted = $"the plan\n{string.Join('\n', Enumerable.Range(0, 10_000))}\ncall\nthe end";
        dynamic released = Convert(assemblies, text);
        ulong sequence = 1;
        foreach (var edit in text.PrepareEditsTo(wanted))
            released = released.Apply(Convert(assemblies, edit), Convert(assemblies, new Dot(WireSamples.Author, ++sequence, 0))).Value;
        Assert.Equal(wanted, (string)released.ToString());
    }

    [Theory]
    [MemberData(nameof(ReleasesWithOneKindOfAnchor))]
    public void Anchors_that_stick_to_the_previous_character_are_refused(string version)
    {
        var assemblies = new Release(version).Assemblies;
        ReplicatedText text = ReplicatedText.Empty.Insert(0, "ab", new Dot(WireSamples.Author, 1, 0));
        for (var index = 0; index <= text.Length; index++)
        {
            Assert.Equal(index, (int)Convert(assemblies, text).IndexOf(Convert(assemblies, text.AnchorAt(index, sticksToPrevious: false))));
            var refusal = Assert.Throws<JsonException>(() => (object)Convert(assemblies, text.AnchorAt(index, sticksToPrevious: true)));
            Assert.Contains("An anchor has one item or none", refusal.Message, StringComparison.Ordinal);
        }
    }

    /// <summary>The same value as a type of the release, which reads it from its JSON.</summary>
    private static dynamic Convert<T>(ReleasedAssemblies assemblies, T value) =>
        JsonSerializer.Deserialize(JsonSerializer.Serialize(value), assemblies.TypeOf(typeof(T)))!;

    private static ReplicatedText.Edit Next(ReplicatedText text, Random random)
    {
        var start = random.Next(text.Length + 1);
        var word = random.Next(3) == 0 ? "" : "some words"[..random.Next(1, 10)];
        return text.PrepareReplace(start, random.Next(Math.Min(4, text.Length - start + 1)), word);
    }

    /// <summary>Opens a log with the code of a release.</summary>
    private static Task<IReadOnlyList<string>> DescribeByAsync(ReleasedAssemblies assemblies, string path)
    {
        var type = assemblies.TypeOf(typeof(Log));
        var open = type.GetMethod(nameof(Log.OfBoard))!;
        var trust = Delegate.CreateDelegate(open.GetParameters()[2].ParameterType, type.GetMethod(nameof(Log.Unsigned))!);
        var log = open.Invoke(null, ["texts", null, trust])!;
        return ((Func<string, Task<IReadOnlyList<string>>>)type.GetProperty(nameof(Log.DescribeAsync))!.GetValue(log)!)(path);
    }

    /// <summary>Messages for people: their wording may change.</summary>
    private static IEnumerable<string> WithoutRemarks(IEnumerable<string> lines) => lines.Where(static line => !line.StartsWith('#'));
}
