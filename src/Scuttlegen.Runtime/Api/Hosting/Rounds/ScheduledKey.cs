using System.Globalization;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// The key of a scheduled action in the application's database: 16 digits of its entry's key, then 8 of its source's incarnation, and 8
/// of its sequence. The first part finds it after a restore. The rest says whether a log has it, even once its content is erased.
/// </summary>
internal static class ScheduledKey
{
    private const int EntryDigits = 16, NumberDigits = 8;

    public static string PrefixOf(string entry) => entry[..EntryDigits];

    public static string Of(string entry, HostUpdate update) => PrefixOf(entry) + SuffixOf(update.Pending.Key);

    /// <summary>Whether a host of 0.4.0 has accepted a scheduled action. Its key does not name its entry.</summary>
    public static bool IsFormer(string key, StoredVerdict verdict) => verdict is { Refusal: null, Decisions: [{ Key: var origin }, ..] }
        && FeedlessSource.Is(origin.Source) && !key.EndsWith(SuffixOf(origin), StringComparison.Ordinal);

    public static bool HasSameAction(StoredVerdict verdict, HostUpdate update) =>
        verdict.Kind == update.Kind && verdict.Decisions[0].Payload.Span.SequenceEqual(update.Pending.Payload);

    public static bool IsIn<TState>(FinalLog<TState> log, string key) => log.Read(authority =>
        Read(key, EntryDigits + NumberDigits)
        <= authority.Order.Decided.LastSequenceOf(FeedlessSource.With(authority.Self.Peer, Read(key, EntryDigits))));

    private static string SuffixOf(Origin origin) => $"{(uint)origin.Source.Incarnation:x8}{(uint)origin.Sequence:x8}";

    private static uint Read(string key, int start) =>
        uint.Parse(key.AsSpan(start, NumberDigits), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
}
