using Scuttlegen.Crdt;

namespace Scuttlegen.Extensions;

/// <summary>
/// Lets each write to a CRDT take the reducer's context, as in <c>Add(tag, context)</c>, and lets maps be read like dictionaries. The
/// package imports this namespace.
/// </summary>
/// <remarks>
/// <para>
/// A write forwards to the CRDT's own method of that name, with the update's source, dot and stamp. It has the same result, bytes and
/// exceptions. A null context causes an <see cref="ArgumentNullException"/>.
/// </para>
/// <para>
/// If one action changes one CRDT several times, number the changes with <c>n</c>, ascending from 0. A change with a number that was
/// already used does nothing, and the build reports that. A negative number causes an <see cref="ArgumentOutOfRangeException"/>.
/// </para>
/// </remarks>
public static partial class CrdtExtensions
{
    // The receivers are interfaces so that an application's own extension of the same shape is the better overload.
    // The analyzers find the method that a write forwards to by the names of its parameters.
    private static TCrdt Of<TCrdt>(ICrdt<TCrdt> crdt, ReplayContext context)
        where TCrdt : ICrdt<TCrdt>
    {
        ArgumentNullException.ThrowIfNull(context);
        return Of(crdt);
    }

    private static TCrdt Of<TCrdt>(ICrdt<TCrdt> crdt)
        where TCrdt : ICrdt<TCrdt>
    {
        ArgumentNullException.ThrowIfNull(crdt);
        return (TCrdt)crdt;
    }

    private static Dot DotOf(ReplayContext context, long n) => Dot.From(context, Dot.NumberOf(n));

    private static Source SourceOf(ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return context.Source;
    }

    private static Stamp StampOf(ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return context.Stamp;
    }

    private static ReplicatedText.Edit EditOf(ReplicatedText.ShortEdit edit, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(edit);
        return edit.By(SourceOf(context));
    }

    private static ulong AmountOf(long by)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(by);
        return (ulong)by;
    }

    /// <summary>The delta holds all additions, because <c>With</c> and <c>ORMap.Update</c> apply only that.</summary>
    private static Mutation<TCrdt, TDelta> AddEach<TCrdt, TDelta, T>(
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
