using System.Globalization;

namespace Scuttlegen.Rooms;

/// <content>Shows the summaries in a user interface.</content>
public sealed partial class RoomSummaries<TSummary>
{
    /// <summary>
    /// Creates a list for data binding, sorted by a text in the current culture. Digits are sorted as numbers, and equal texts by the
    /// names of their rooms. Call it on the thread of the user interface.
    /// </summary>
    /// <param name="sortBy">Returns the text of a summary.</param>
    public BoundSummaries<TSummary> Bind(Func<TSummary, string?> sortBy)
    {
        ArgumentNullException.ThrowIfNull(sortBy);
        var texts = CultureInfo.CurrentCulture.CompareInfo.GetStringComparer(CompareOptions.IgnoreCase | CompareOptions.NumericOrdering);
        return Bind((one, other) => texts.Compare(sortBy(one), sortBy(other)));
    }

    /// <summary>Creates a list for data binding, with any order. Call it on the thread of the user interface.</summary>
    /// <param name="compare">The order. Summaries that compare as equal are sorted by the names of their rooms.</param>
    public BoundSummaries<TSummary> Bind(Comparison<TSummary> compare)
    {
        ArgumentNullException.ThrowIfNull(compare);
        return new(disposal => FollowAsync(failed: [], disposal), Comparer<TSummary>.Create(compare), _summarizer.Time, _stop);
    }
}
