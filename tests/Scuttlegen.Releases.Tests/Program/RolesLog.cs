using Scuttlegen;

namespace ReleaseProgram;

/// <summary>A store with an owner, who makes a writer of one peer, takes the role back, and makes a second owner of another.</summary>
public static class RolesLog
{
    public static async Task WriteAsync(string path)
    {
        var (clock, network) = (new Clock(), new InMemoryNetwork());
        await using var owner = await NotebookStore.OpenAsync(o => Options(1, o).UseSqlite(path));
        await using var writer = await NotebookStore.OpenAsync(o => Options(2, o));
        await using var stranger = await NotebookStore.OpenAsync(o => Options(3, o));
        await owner.DispatchAsync(new Noted("Owner. "));
        writer.DispatchUnchecked(new Noted("Too early. "));
        await MeetAsync(2);
        await owner.DispatchAsync(new AccessGranted(writer.Source.Peer, AccessRole.Writer));
        await MeetAsync(3);
        clock.Advance();
        await writer.DispatchAsync(new Noted("Writer. "));
        writer.DispatchUnchecked(new Cleared());
        stranger.DispatchUnchecked(new Noted("Stranger. "));
        await stranger.DispatchAsync(new Knocked("Sam"));
        await MeetAsync(7);
        await owner.DispatchAsync(new AccessGranted(stranger.Source.Peer, AccessRole.Owner));
        await owner.DispatchAsync(new AccessRevoked(writer.Source.Peer));
        await MeetAsync(9);
        writer.DispatchUnchecked(new Noted("Too late. "));
        await stranger.DispatchAsync(new Noted("Second owner."));
        await MeetAsync(11);

        StoreOptions Options(int key, StoreOptions options) => Log
            .Quick(options with { TimeProvider = clock, Genesis = Identities.Genesis })
            .UseEd25519(Identities.KeyOf(key))
            .UseTransport(network.Connect());

        Task MeetAsync(int updates) => Waiting.UntilAsync(
            () => new[] { owner, writer, stranger }.All(store =>
                store.History.Count == updates && store.ComputeStateHash() == owner.ComputeStateHash()),
            () => $"{updates} updates at all peers");
    }
}
