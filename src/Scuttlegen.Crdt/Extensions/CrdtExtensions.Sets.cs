using Scuttlegen.Crdt;

namespace Scuttlegen.Extensions;

/// <content>Writes to sets.</content>
public static partial class CrdtExtensions
{
    /// <summary>Adds an element. The addition survives each removal that has not observed it.</summary>
    public static Mutation<ORSet<T>, ORSet<T>.Delta> Add<T>(this ICrdt<ORSet<T>> set, T element, ReplayContext context, long n = 0)
        where T : notnull =>
        Of(set, context).Add(element, DotOf(context, n));

    /// <summary>Adds elements in their order. They take the numbers from <paramref name="n"/> on, one each.</summary>
    public static Mutation<ORSet<T>, ORSet<T>.Delta> AddRange<T>(
        this ICrdt<ORSet<T>> set, IEnumerable<T> elements, ReplayContext context, long n = 0)
        where T : notnull =>
        AddEach(Of(set, context), elements, (held, element, index) => held.Add(element, context, n + index));

    /// <summary>Removes the additions that the author had observed.</summary>
    public static Mutation<ORSet<T>, ORSet<T>.Delta> Remove<T>(this ICrdt<ORSet<T>> set, ORSet<T>.Removal removal, ReplayContext context)
        where T : notnull =>
        Of(set, context).Remove(removal);

    /// <summary>
    /// Removes an element. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public static Mutation<ORSet<T>, ORSet<T>.Delta> Remove<T>(this ICrdt<ORSet<T>> set, T element, ReplayContext context)
        where T : notnull =>
        Of(set, context).Remove(element);

    /// <summary>Adds an element, and takes back the removals that the author had observed.</summary>
    public static Mutation<RWSet<T>, RWSet<T>.Delta> Add<T>(
        this ICrdt<RWSet<T>> set, T element, ObservedDots observed, ReplayContext context, long n = 0)
        where T : notnull =>
        Of(set, context).Add(element, DotOf(context, n), observed);

    /// <summary>
    /// Adds an element. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public static Mutation<RWSet<T>, RWSet<T>.Delta> Add<T>(this ICrdt<RWSet<T>> set, T element, ReplayContext context, long n = 0)
        where T : notnull =>
        Of(set, context).Add(element, DotOf(context, n));

    /// <summary>
    /// Adds elements in their order. They take the numbers from <paramref name="n"/> on, one each. It takes back all their removals, also
    /// those that the author had not seen.
    /// </summary>
    public static Mutation<RWSet<T>, RWSet<T>.Delta> AddRange<T>(
        this ICrdt<RWSet<T>> set, IEnumerable<T> elements, ReplayContext context, long n = 0)
        where T : notnull =>
        AddEach(Of(set, context), elements, (held, element, index) => held.Add(element, context, n + index));

    /// <summary>Removes an element. The removal wins over concurrent additions.</summary>
    public static Mutation<RWSet<T>, RWSet<T>.Delta> Remove<T>(this ICrdt<RWSet<T>> set, T element, ReplayContext context, long n = 0)
        where T : notnull =>
        Of(set, context).Remove(element, DotOf(context, n));

    /// <summary>Adds an element.</summary>
    public static Mutation<GSet<T>, GSet<T>> Add<T>(this ICrdt<GSet<T>> set, T element, ReplayContext context)
        where T : notnull =>
        Of(set, context).Add(element);

    /// <summary>Adds elements.</summary>
    public static Mutation<GSet<T>, GSet<T>> AddRange<T>(this ICrdt<GSet<T>> set, IEnumerable<T> elements, ReplayContext context)
        where T : notnull =>
        AddEach(Of(set, context), elements, (held, element, _) => held.Add(element, context));

    /// <summary>Adds an element, unless it was ever removed.</summary>
    public static Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> Add<T>(this ICrdt<TwoPhaseSet<T>> set, T element, ReplayContext context)
        where T : notnull =>
        Of(set, context).Add(element);

    /// <summary>Adds those of the elements that were never removed.</summary>
    public static Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> AddRange<T>(
        this ICrdt<TwoPhaseSet<T>> set, IEnumerable<T> elements, ReplayContext context)
        where T : notnull =>
        AddEach(Of(set, context), elements, (held, element, _) => held.Add(element, context));

    /// <summary>Removes an element for good.</summary>
    public static Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> Remove<T>(this ICrdt<TwoPhaseSet<T>> set, T element, ReplayContext context)
        where T : notnull =>
        Of(set, context).Remove(element);
}
