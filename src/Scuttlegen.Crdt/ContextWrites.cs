namespace Scuttlegen.Crdt;

/// <summary>Shared code of the writes that take a reducer's context, such as <c>Add(tag, context)</c>.</summary>
/// <remarks>
/// Each forwards to the overload with the update's source, dot and stamp, which the analyzers find by the names of its parameters.
/// Last-writer-wins writes must not forward: their overloads settle ties differently, and stored logs depend on that.
/// Their low priority lets callers write <c>new(…)</c> or <c>default</c> for a source, dot or stamp.
/// </remarks>
internal static class ContextWrites
{
    /// <summary>For a write that needs nothing from the context.</summary>
    public static TCrdt Checked<TCrdt>(TCrdt crdt, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return crdt;
    }

    public static Dot DotOf(ReplayContext context, long n) => Dot.From(context, Dot.NumberOf(n));

    public static Source SourceOf(ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return context.Source;
    }

    public static Stamp StampOf(ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return context.Stamp;
    }

    public static ReplicatedText.Edit EditOf(ReplicatedText.ShortEdit edit, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(edit);
        return edit.By(SourceOf(context));
    }

    public static ulong AmountOf(long by)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(by);
        return (ulong)by;
    }

    /// <summary>The delta holds all additions, because <c>With</c> and <c>ORMap.Update</c> apply only that.</summary>
    public static Mutation<TCrdt, TDelta> AddEach<TCrdt, TDelta, T>(
        TCrdt crdt, IEnumerable<T> elements, Func<TCrdt, T, int, Mutation<TCrdt, TDelta>> add)
        where TDelta : ICrdt<TDelta>
    {
        ArgumentNullException.ThrowIfNull(elements);
        var all = new Mutation<TCrdt, TDelta>(crdt, TDelta.Empty);
        foreach (var (index, element) in elements.Index())
        {
            var added = add(all.Value, element, index);
            all = added with { Delta = all.Delta.Merge(added.Delta) };
        }

        return all;
    }
}
