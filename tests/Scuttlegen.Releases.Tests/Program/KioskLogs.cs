using Scuttlegen;

namespace ReleaseProgram;

/// <summary>
/// Logs that only 0.9.0 and earlier could write, and that must still replay. The first has refused, throwing, invalid and undecodable
/// updates. The second has plain text in an encrypted room.
/// </summary>
public static class KioskLogs
{
    public static IReadOnlyList<Log> All { get; } =
    [
        new("kiosk", WriteAsync: null, static path => DescribeAsync(path, Log.Signed)),
        new("kiosk-keyless", WriteAsync: null, static path => DescribeAsync(path, Log.Encrypted)),
    ];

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
