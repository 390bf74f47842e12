using Scuttlegen;
using Scuttlegen.Encryption;
using Scuttlegen.Tables;

namespace ReleaseProgram;

/// <summary>Logs with updates that 0.9.0 wrote by default. A release that refuses to write them must still replay them.</summary>
public static class KioskLogs
{
    public static IReadOnlyList<Log> All { get; } =
    [
        new("kiosk", WriteMistakesAsync, static path => DescribeAsync(path, Log.Signed)),
        new("kiosk-keyless", WriteWithoutRoomKeyAsync, static path => DescribeAsync(path, Log.Encrypted)),
    ];

    private static async Task WriteMistakesAsync(string path)
    {
        var (clock, network) = (new Clock(), new InMemoryNetwork());
        await using var link = network.Connect();
        link.Disconnect();
        await using var ann = await KioskStore.OpenAsync(o => Log.Signed(Options(o, clock)).UseSqlite(path).UseTransport(link));
        await using var ben = await KioskStore.OpenAsync(o => Log.SignedBySecond(Options(o, clock)).UseTransport(network.Connect()));
        await ben.DispatchAsync(new KioskStocked(new Portion(20)));
        for (var id = 10; id < 25; id++) await ben.DispatchAsync(new Sweet(id, "Toffee").PrepareAdd());
        await ben.DispatchAsync(new KioskRenamed("Earlier by the clock", new DateTime(2020, 1, 2, 3, 4, 5, DateTimeKind.Local)));
        clock.Advance();
        await ann.DispatchAsync(new KioskRenamed("Later by the clock", default));

        // The guard refuses both. The first takes effect when the other peer's stock arrives.
        await ann.DispatchAsync(new KioskSold(5));
        await ann.DispatchAsync(new KioskSold(50));

        // The reducer throws, a validation attribute is broken, and receivers cannot decode the action.
        await ann.DispatchAsync(new KioskShared(0));
        await ann.DispatchAsync(new KioskSold(-3));
        await ann.DispatchAsync(new KioskStocked(new Portion(1) with { Size = -7 }));
        await ann.DispatchAsync(new KioskListed(default));
        await ann.DispatchAsync(new KioskListed([]));
        await ann.DispatchAsync(new Sweet(1, "").PrepareAdd());
        await ann.DispatchAsync(new KioskPaid("Ann", 100, 2));
        link.Reconnect();
        await WaitForAsync(ann, updates: 27);
    }

    private static async Task WriteWithoutRoomKeyAsync(string path)
    {
        var (clock, network) = (new Clock(), new InMemoryNetwork());
        await using var ann = await KioskStore.OpenAsync(o =>
            Log.Encrypted(Options(o, clock)).UseSqlite(path).UseTransport(network.Connect()));
        await ann.DispatchAsync(new KioskStocked(new Portion(20)));
        await using var ben = await KioskStore.OpenAsync(o => Log.SignedBySecond(Options(o, clock)).UseTransport(network.Connect()));
        await ben.DispatchAsync(new KioskRenamed("In plain text", default));
        await WaitForAsync(ann, updates: 2);
    }

    private static StoreOptions Options(StoreOptions options, Clock clock) => Log.Quick(options with { TimeProvider = clock });

    private static Task WaitForAsync(KioskStore store, int updates) =>
        Waiting.UntilAsync(() => store.History.Count == updates, () => $"{updates} updates, not {store.History.Count}");

    private static async Task<IReadOnlyList<string>> DescribeAsync(string path, Func<StoreOptions, StoreOptions> trust)
    {
        await using var store = await KioskStore.OpenAsync(o => trust(o).UseSqlite(path));
        var kiosk = store.State;
        return
        [
            $"store {store.StoreId}",
            $"hash {store.ComputeStateHash()}",
            FormattableString.Invariant($"name {kiosk.Name}, opens {kiosk.Opens.Ticks} {kiosk.Opens.Kind}"),
            FormattableString.Invariant($"left {kiosk.Left}, sold {kiosk.Sold}"),
            $"sweets {string.Join(' ', kiosk.Sweets.Keys)}",
            .. kiosk.ListLengths.Select(static length => FormattableString.Invariant($"list of {length}")),
            .. kiosk.Accounts.Select(static account => FormattableString.Invariant($"account {account.Key} {account.Value.Value}")),
            .. store.History.Select(static update => $"update {update.Stamp} {update.Kind ?? "unreadable"}"),
            .. store.History.Unapplied().Select(static each => $"without effect {each.Update.Stamp}"),
        ];
    }
}
