namespace Scuttlegen;

/// <summary>Limits how many updates a replay folds in one step.</summary>
internal sealed class Pace
{
    /// <summary>The most updates that one step folds.</summary>
    public int Updates { get; set; } = int.MaxValue;

    /// <summary>
    /// Returns where a step that begins at <paramref name="position"/> has to stop. That is <paramref name="end"/>, or earlier if there are
    /// more than <see cref="Updates"/> updates before it.
    /// </summary>
    public int Limit(int position, int end) => end - position <= Updates ? end : position + Updates;
}
