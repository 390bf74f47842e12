namespace Scuttlegen.Sync;

/// <summary>
/// A source of the authority whose updates stand only in confirmations. Their sequences therefore cannot overtake a pending update. It
/// changes with the authority's own source, so no sequence is used twice after a restore.
/// </summary>
internal static class FeedlessSource
{
    private const ulong Mark = 0xFFFF_FFFF_0000_0000;

    /// <summary>The source of answers, scheduled actions and mirrored rows.</summary>
    public static Source ForNew(Source authority) => authority with { Incarnation = (authority.Incarnation << 1) | Mark };

    /// <summary>The source of the authority's updates that pass a waiting one: changes of membership, or another user's work.</summary>
    public static Source ForOvertaking(Source authority) => authority with { Incarnation = (authority.Incarnation << 1) | Mark | 1 };

    /// <summary>The source whose incarnation has these lower bits.</summary>
    public static Source With(PeerId authority, uint bits) => new(authority, Mark | bits);

    /// <summary>Whether a source of the authority is one of these.</summary>
    public static bool Is(Source source) => source.Incarnation >= Mark;
}
