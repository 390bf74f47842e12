namespace Scuttlegen.CodeFixes;

/// <summary>Whether a tool may apply an offer that no person has read. If in doubt, an offer needs a choice.</summary>
internal enum FixKind
{
    /// <summary>
    /// It can change how a stored log replays, the stored or sent bytes, or the shipped contract, or its effect cannot be taken back.
    /// A reducer that becomes deterministic also replays differently.
    /// </summary>
    NeedsChoice,

    /// <summary>It leaves stored data and the shipped contract as they are, so <c>dotnet format</c> may apply it.</summary>
    Safe,
}
