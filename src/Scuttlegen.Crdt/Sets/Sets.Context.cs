using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class ORSet<T>
{
    /// <summary>Adds an element. The addition survives each removal that has not observed it.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ORSet<T>, Delta> Add(T element, ReplayContext context, long n = 0) => Add(element, DotOf(context, n));

    /// <summary>Adds elements in their order. They take the numbers from <paramref name="n"/> on, one each.</summary>
    public Mutation<ORSet<T>, Delta> AddRange(IEnumerable<T> elements, ReplayContext context, long n = 0) =>
        AddEach(Checked(this, context), elements, (held, element, index) => held.Add(element, context, n + index));

    /// <summary>Removes the additions that the author had observed.</summary>
    public Mutation<ORSet<T>, Delta> Remove(Removal removal, ReplayContext context) => Checked(this, context).Remove(removal);

    /// <summary>
    /// Removes an element. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<ORSet<T>, Delta> Remove(T element, ReplayContext context) => Checked(this, context).Remove(element);
}

public sealed partial class RWSet<T>
{
    /// <summary>Adds an element, and takes back the removals that the author had observed.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<RWSet<T>, Delta> Add(T element, ObservedDots observed, ReplayContext context, long n = 0) =>
        Add(element, DotOf(context, n), observed);

    /// <summary>
    /// Adds an element. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<RWSet<T>, Delta> Add(T element, ReplayContext context, long n = 0) => Add(element, DotOf(context, n));

    /// <summary>
    /// Adds elements in their order. They take the numbers from <paramref name="n"/> on, one each. It takes back all their removals, also
    /// those that the author had not seen.
    /// </summary>
    public Mutation<RWSet<T>, Delta> AddRange(IEnumerable<T> elements, ReplayContext context, long n = 0) =>
        AddEach(Checked(this, context), elements, (held, element, index) => held.Add(element, context, n + index));

    /// <summary>Removes an element. The removal wins over concurrent additions.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<RWSet<T>, Delta> Remove(T element, ReplayContext context, long n = 0) => Remove(element, DotOf(context, n));
}

public sealed partial class GSet<T>
{
    /// <summary>Adds an element.</summary>
    public Mutation<GSet<T>, GSet<T>> Add(T element, ReplayContext context) => Checked(this, context).Add(element);

    /// <summary>Adds elements.</summary>
    public Mutation<GSet<T>, GSet<T>> AddRange(IEnumerable<T> elements, ReplayContext context) =>
        AddEach(Checked(this, context), elements, (held, element, _) => held.Add(element, context));
}

public sealed partial class TwoPhaseSet<T>
{
    /// <summary>Adds an element, unless it was ever removed.</summary>
    public Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> Add(T element, ReplayContext context) => Checked(this, context).Add(element);

    /// <summary>Adds those of the elements that were never removed.</summary>
    public Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> AddRange(IEnumerable<T> elements, ReplayContext context) =>
        AddEach(Checked(this, context), elements, (held, element, _) => held.Add(element, context));

    /// <summary>Removes an element for good.</summary>
    public Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> Remove(T element, ReplayContext context) => Checked(this, context).Remove(element);
}
