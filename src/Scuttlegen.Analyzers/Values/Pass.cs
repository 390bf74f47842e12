namespace Scuttlegen.Analyzers.Values;

/// <summary>
/// One run of the rules over a reducer, or of the effect engine, which sees what one release saw. The first pass that has a finding gives
/// it its release, and the check level decides by that number whether it can fail a build.
/// </summary>
/// <param name="release">7 for 0.7.0.</param>
internal sealed class Pass(int release)
{
    public const int Oldest = 7;

    // The effect engine shares its pass between threads.
    private int _skips;

    public int Release => release;

    /// <summary>How often a later release would have seen more. Only then is another pass needed.</summary>
    public int Skips => Volatile.Read(ref _skips);

    /// <summary>The first release that would have seen more. It is exact only for a pass on one thread.</summary>
    public int Next { get; private set; } = int.MaxValue;

    /// <summary>The factor for the limits of a search. One call through an interface can lead to hundreds of actions.</summary>
    public int Scale => release > Oldest ? 10 : 1;

    /// <summary>Whether this pass sees something that came with that release. Ask only once it is known to be there.</summary>
    public bool Includes(int since)
    {
        if (since <= release)
            return true;
        Interlocked.Increment(ref _skips);
        Next = Math.Min(Next, since);
        return false;
    }
}
