using Scuttlegen.Tests.Shared;
using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>With default options, a store is refused at its opening, or keeps each update that it has acknowledged.</summary>
public sealed class AcknowledgedTests(AcknowledgedTests.Poll program) : IClassFixture<AcknowledgedTests.Poll>, IDisposable
{
    private const int Votes = 300;

    // Only DispatchAsync promises to outlast a kill.
    private const string Source = """
        using System.Runtime.InteropServices;
        using Scuttlegen;

        var (storage, network, owner, ending, url) = (args[0], args[1], args[2], args[3], args[4]);
        PollStore store;
        try
        {
            store = await PollStore.OpenAsync(o => Connect(Keep(Own(o.UseEd25519("poll.key")))));
        }
        catch (ArgumentException refusal)
        {
            Console.Write(refusal.Message);
            return;
        }

        Console.Write(store.State.Votes);
        if (ending == "read") return;
        for (var i = 1; i < 300; i++) store.Dispatch(new Voted());
        if (ending == "kill") await store.DispatchAsync(new Voted());
        else store.Dispatch(new Voted());
        if (ending == "dispose") await store.DisposeAsync();
        if (ending == "exit") Environment.Exit(0);
        if (ending is "term" or "kill")
        {
            kill(Environment.ProcessId, ending == "term" ? 15 : 9);
            await Task.Delay(Timeout.Infinite);
        }

        StoreOptions Own(StoreOptions o) => owner == "invitation" ? o.UseInvitation("poll.txt", create: true) : o;
        StoreOptions Keep(StoreOptions o) => storage switch
        {
            "file" => o.UseSqlite("poll.db"),
            "shared file" => o.UseSqlite("all.db", "poll"),
            _ => o,
        };
        StoreOptions Connect(StoreOptions o) => network switch
        {
            "tcp" => o.UseTcp(listen: "127.0.0.1:0"),
            "nats" => o.UseNats(url),
            "archive" => o.UseNats(url, archive: new()),
            _ => o,
        };

        [DllImport("libc")] static extern int kill(int process, int signal);

        [GossipAction] public sealed partial record Voted;
        public sealed record Poll(int Votes = 0);

        [GossipStore(typeof(Poll))]
        public sealed partial class PollStore
        {
            [Reducer] public static Poll Vote(Poll poll, Voted voted) => new(poll.Votes + 1);
        }
        """;

    private static readonly string[] Endings = ["dispose", "return", "exit", "term", "kill"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-kept-");

    /// <summary>A store without a storage and a network is meant to live in memory.</summary>
    public static TheoryData<string, string> Combinations =>
    [
        .. from storage in (string[])["none", "file", "shared file"]
           from network in (string[])["none", "tcp", "nats", "archive"]
           where (storage, network) != ("none", "none")
           select (storage, network),
    ];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Combinations))]
    public async Task A_store_is_refused_or_keeps_all_however_its_process_ends(string storage, string network)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no kill.");
        await using var nats = await NatsServer.StartAsync("jetstream { store_dir: \".\" }");
        if (storage == "none")
        {
            Assert.Contains("Add UseSqlite(path)", await RunAsync("invitation", "read"), StringComparison.Ordinal);
            return;
        }

        // A refusal leaves no log that would refuse the invitation next.
        Assert.Contains("add UseInvitation(", await RunAsync("nobody", "read"), StringComparison.Ordinal);
        foreach (var (earlier, ending) in Endings.Append("read").Index())
            Assert.Equal((ending, $"{earlier * Votes}"), (ending, await RunAsync("invitation", ending)));

        async Task<string> RunAsync(string owner, string ending) =>
            (await program.RunAsync(_folder, storage, network, owner, ending, nats.Url)).Output;
    }

    public sealed class Poll() : BuiltProgram(Source);
}
