using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class MVRegister<T>
{
    /// <summary>Writes a value in place of those that the author had observed. Concurrent values stay.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<MVRegister<T>, MVRegister<T>> Set(T value, ObservedDots observed, ReplayContext context, long n = 0) =>
        Set(value, DotOf(context, n), observed);

    /// <summary>
    /// Writes a value in place of all others. It also affects changes that the author had not seen, so the build reports it (SCUT4010),
    /// with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<MVRegister<T>, MVRegister<T>> Set(T value, ReplayContext context, long n = 0) => Set(value, DotOf(context, n));

    /// <summary>Removes the values that the author had observed.</summary>
    public Mutation<MVRegister<T>, MVRegister<T>> Clear(ObservedDots observed, ReplayContext context) =>
        Checked(this, context).Clear(observed);
}

public sealed partial class MaxRegister<T>
{
    /// <summary>Writes a value, if it is the greatest so far.</summary>
    public Mutation<MaxRegister<T>, MaxRegister<T>> Raise(T value, ReplayContext context) => Checked(this, context).Raise(value);
}

public sealed partial class MinRegister<T>
{
    /// <summary>Writes a value, if it is the least so far.</summary>
    public Mutation<MinRegister<T>, MinRegister<T>> Lower(T value, ReplayContext context) => Checked(this, context).Lower(value);
}

public sealed partial class LWWRegister<T>
{
    /// <summary>Writes a value, unless the register holds the write of a later update. An update's last write wins.</summary>
    /// <remarks>Bytes and <c>Merge</c> do not keep the order within an update. So send or keep only the delta of its last write.</remarks>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<LWWRegister<T>, LWWRegister<T>> Set(T value, ReplayContext context) => Put(value, StampOf(context), TieRule.Later);
}
