using System.Text.Json;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <summary>Which updates the timeline shows.</summary>
/// <param name="Kind">The name of a kind that one of their actions has; <see langword="null"/> for all.</param>
/// <param name="Author">The source that wrote them; <see langword="null"/> for all.</param>
/// <param name="Slice">The name of a slice that one of their actions may write; <see langword="null"/> for all.</param>
/// <param name="Only">
/// <c>late</c> for those that arrived late, <c>unapplied</c> for those that change nothing; <see langword="null"/> for all.
/// </param>
/// <param name="Search">Words that they must have; <see langword="null"/> for all.</param>
/// <param name="Folds">Whether a run of key strokes is one row.</param>
internal sealed record UpdateFilter(string? Kind, Source? Author, string? Slice, string? Only, string? Search, bool Folds)
{
    public bool IsEmpty => Kind is null && Author is null && Slice is null && Only is null && Search is null && !Folds;

    public static UpdateFilter Read(JsonElement question) => new(
        question.FindString("kind"),
        question.FindString("author") is { } author ? Source.Parse(author, null) : null,
        question.FindString("slice"),
        question.FindString("only"),
        question.FindString("search"),
        Folds: question.FindString("fold") is not null && question.FindString("only") is null);
}

/// <summary>The rows that a filter lets through. It is kept between questions, and only looks at what has changed.</summary>
/// <param name="store">The store.</param>
/// <param name="filter">The filter.</param>
/// <param name="strokes">Finds the runs to fold.</param>
/// <param name="getText">Returns the text in which to search, for the first and last place of a row.</param>
internal sealed class FilteredPlaces(
    StoreInspection store, UpdateFilter filter, KeyStrokes strokes, Func<HistoryInspection, int, int, string> getText)
{
    private readonly int _kind = filter.Kind is null ? -1 : store.Kinds.AddRange(store.LocalKinds).IndexOf(filter.Kind);
    private readonly ulong _slices = filter.Slice is null ? 0 : store.FindSlice(filter.Slice);
    private readonly SearchTerms _terms = new(filter.Search);

    // The history that was looked at last. Runs depend on how much of it is confirmed.
    private HistoryInspection? _history;

    public UpdateFilter Filter => filter;

    /// <summary>The place of each row's last update.</summary>
    public List<int> Places { get; } = [];

    /// <summary>The place of each row's first update.</summary>
    public List<int> Firsts { get; } = [];

    /// <summary>How many updates were looked at.</summary>
    public int Seen { get; private set; }

    /// <summary>Forgets what it found from a place on, because the history has changed there.</summary>
    public void Forget(int from)
    {
        if (from >= Seen) return;
        Seen = filter.Folds ? StartOfPart(from - 1) : from;
        var index = Places.BinarySearch(Seen);
        index = index < 0 ? ~index : index;
        Firsts.RemoveRange(index, Places.Count - index);
        Places.RemoveRange(index, Places.Count - index);
    }

    /// <summary>Looks at more updates, until all are seen or <paramref name="isTimeUp"/> says so.</summary>
    public void Follow(HistoryWatch watch, Func<bool> isTimeUp)
    {
        var history = watch.History;

        // New updates may continue the last run.
        if (filter.Folds && _history is { } earlier && earlier != history)
            Forget(Math.Max(0, (earlier.ConfirmedCount ?? earlier.Count) - 1));
        _history = history;
        var start = Seen;
        var causes = filter.Only == "unapplied" ? history.Judge(start, history.Count - start) : null;
        while (Seen < history.Count && (Seen == start || Seen % KeyStrokes.LongestRun != 0 || !isTimeUp()))
        {
            var first = Seen++;
            if ((causes is not null && causes[first - start] is null) || !Passes(watch, first)) continue;
            if (filter.Folds) Seen = strokes.FindEnd(history, first);
            if (filter.Search is not null && !_terms.AreAllIn(getText(history, first, Seen - 1))) continue;
            Firsts.Add(first);
            Places.Add(Seen - 1);
        }
    }

    private static int StartOfPart(int place) => place / KeyStrokes.LongestRun * KeyStrokes.LongestRun;

    private bool Passes(HistoryWatch watch, int place)
    {
        var history = watch.History;
        return (filter.Kind is null || history.IsOfKind(place, _kind))
            && (filter.Slice is null || history.MayWrite(place, _slices))
            && (filter.Author is not { } author || history[place].Source == author)
            && (filter.Only != "late" || watch.FindLate(history[place].Stamp) is not null);
    }
}
