using System.Collections.Immutable;
using Helpers;

public static class Scores
{
    // Without the package's import, this calls the method below.
    public static IEnumerable<int> Reset(ImmutableList<int> scores) => scores.Update(score => score < 0, _ => 0);
}

namespace Helpers
{
    public static class Lists
    {
        public static IEnumerable<T> Update<T>(this IEnumerable<T> items, Func<T, bool> match, Func<T, T> change) =>
            items.Select(item => match(item) ? change(item) : item);
    }
}
