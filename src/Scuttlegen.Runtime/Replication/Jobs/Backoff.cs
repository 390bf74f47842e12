namespace Scuttlegen;

/// <summary>Exponential backoff: the pause after each further failure is twice as long, up to a limit.</summary>
/// <param name="First">The pause after the first failure.</param>
/// <param name="Longest">The limit.</param>
internal readonly record struct Backoff(TimeSpan First, TimeSpan Longest)
{
    /// <summary>The pause that follows another one. Pass zero if there was none.</summary>
    public TimeSpan After(TimeSpan pause) => pause < First ? First : pause < Longest / 2 ? pause * 2 : Longest;
}
