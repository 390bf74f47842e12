using ReleaseProgram;

namespace Scuttlegen.Tool.Tests;

/// <summary>Boards that run on NATS, and the users of their servers.</summary>
internal static class Sites
{
    public const string Password = "s3cret";

    /// <summary>Opens the board of a site, and adds cards. Its name, version and key follow from its number.</summary>
    public static async Task<BoardStore> OpenAsync(int number, Func<StoreOptions, StoreOptions> connect, params string[] cards)
    {
        var board = await BoardStore.OpenAsync(
            o => connect(Log.Quick(o with { PeerName = $"site-{number}", Build = new("board", $"{number}.0") }))
                .UseEd25519(Identities.KeyOf(number)),
            TestContext.Current.CancellationToken);
        foreach (var card in cards) board.Dispatch(new CardAdded(card));
        if (cards.Length > 0) await board.FlushAsync(TestContext.Current.CancellationToken);
        return board;
    }

    public static string Users(params (string Name, string Permissions)[] users) => "authorization { users: [\n"
        + string.Concat(users.Select(static user => $"{{ user: \"{user.Name}\", password: {Password}\n{user.Permissions}\n}}\n")) + "] }\n";

    public static string As(this NatsServer server, string user) => $"nats://{user}:{Password}@127.0.0.1:{server.Port}";

    /// <summary>With the full source of a peer, a command does not wait for further heartbeats.</summary>
    public static string At(this IGossipStore site, string server) => $"{server}#{site.Source}";
}
