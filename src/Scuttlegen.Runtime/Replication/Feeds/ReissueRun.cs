using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Consecutive re-issues of a feed that the history treats alike. A saved state lists those that it contains.</summary>
/// <param name="Source">The source that wrote the updates again.</param>
/// <param name="First">The first sequence in the feed of that source.</param>
/// <param name="Last">The last sequence.</param>
/// <param name="Outcome">How the history treats them.</param>
internal sealed record ReissueRun(Source Source, ulong First, ulong Last, ReissueOutcome Outcome)
{
    public void Write(ref CborWriter writer)
    {
        writer.WriteSource(Source);
        writer.WriteUInt64(First);
        writer.WriteUInt64(Last);
        writer.WriteUInt32((uint)Outcome);
    }

    /// <exception cref="WireFormatException">The next items are not a run.</exception>
    public static ReissueRun Read(ref CborReader reader) =>
        new(reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64(), (ReissueOutcome)reader.ReadUInt32());
}

/// <summary>How the history treats a re-issue. Saved states hold these numbers.</summary>
internal enum ReissueOutcome
{
    /// <summary>It stands at its own stamp, like any other update.</summary>
    Stays = 0,

    /// <summary>It has the place that its header claims.</summary>
    Moves = 1,

    /// <summary>It has no effect, because the original or another re-issue has.</summary>
    Repeats = 2,
}
