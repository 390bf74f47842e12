using System.Globalization;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>
/// The key of a scheduled action in the application's database: 16 digits of its entry's key, then 8 of its source's incarnation, and 8
/// of its sequence. The first part finds it after a restore. The rest says whether a log has it, even once its content is erased.
/// </summary>
internal static class ScheduledKey
{
    private const int EntryDigits = 16, NumberDigits = 8;

    public static string PrefixOf(string entry) => entry[..EntryDigits];

    public static string Of(string entry, HostUpdate update) =>
        $"{PrefixOf(entry)}{(uint)update.Pending.Key.Source.Incarnation:x8}{(uint)update.Pending.Key.Sequence:x8}";

    public static bool IsIn<TState>(FinalLog<TState> log, string key) => log.Driver.Use(replica =>
        Read(key, EntryDigits + NumberDigits)
        <= replica.Order!.Decided.LastSequenceOf(FeedlessSource.With(replica.Self.Peer, Read(key, EntryDigits))));

    private static uint Read(string key, int start) =>
        uint.Parse(key.AsSpan(start, NumberDigits), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
}
