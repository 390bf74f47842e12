using Scuttlegen.Crdt;

namespace Scuttlegen.Extensions;

/// <content>Writes to registers and flags.</content>
public static partial class CrdtExtensions
{
    /// <summary>Writes a value in place of those that the author had observed. Concurrent values stay.</summary>
    public static Mutation<MVRegister<T>, MVRegister<T>> Set<T>(
        this ICrdt<MVRegister<T>> register, T value, ObservedDots observed, ReplayContext context, long n = 0) =>
        Of(register, context).Set(value, DotOf(context, n), observed);

    /// <summary>
    /// Writes a value in place of all others. It also affects changes that the author had not seen, so the build reports it (SCUT4010),
    /// with a fix.
    /// </summary>
    public static Mutation<MVRegister<T>, MVRegister<T>> Set<T>(
        this ICrdt<MVRegister<T>> register, T value, ReplayContext context, long n = 0) =>
        Of(register, context).Set(value, DotOf(context, n));

    /// <summary>Removes the values that the author had observed.</summary>
    public static Mutation<MVRegister<T>, MVRegister<T>> Clear<T>(
        this ICrdt<MVRegister<T>> register, ObservedDots observed, ReplayContext context) =>
        Of(register, context).Clear(observed);

    /// <summary>Writes a value, if it is the greatest so far.</summary>
    public static Mutation<MaxRegister<T>, MaxRegister<T>> Raise<T>(this ICrdt<MaxRegister<T>> register, T value, ReplayContext context)
        where T : notnull =>
        Of(register, context).Raise(value);

    /// <summary>Writes a value, if it is the least so far.</summary>
    public static Mutation<MinRegister<T>, MinRegister<T>> Lower<T>(this ICrdt<MinRegister<T>> register, T value, ReplayContext context)
        where T : notnull =>
        Of(register, context).Lower(value);

    /// <summary>Enables the flag for good.</summary>
    public static Mutation<OneWayFlag, OneWayFlag> Enable(this ICrdt<OneWayFlag> flag, ReplayContext context) =>
        Of(flag, context).Enable();

    /// <summary>Enables the flag. That wins over a concurrent disabling.</summary>
    public static Mutation<EWFlag, EWFlag> Enable(this ICrdt<EWFlag> flag, ReplayContext context, long n = 0) =>
        Of(flag, context).Enable(DotOf(context, n));

    /// <summary>Takes back the enablings that the author had observed.</summary>
    public static Mutation<EWFlag, EWFlag> Disable(this ICrdt<EWFlag> flag, ObservedDots observed, ReplayContext context) =>
        Of(flag, context).Disable(observed);

    /// <summary>
    /// Disables the flag. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public static Mutation<EWFlag, EWFlag> Disable(this ICrdt<EWFlag> flag, ReplayContext context) =>
        Of(flag, context).Disable();

    /// <summary>Enables the flag, and takes back the disablings that the author had observed.</summary>
    public static Mutation<DWFlag, DWFlag> Enable(this ICrdt<DWFlag> flag, ObservedDots observed, ReplayContext context, long n = 0) =>
        Of(flag, context).Enable(DotOf(context, n), observed);

    /// <summary>
    /// Enables the flag. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public static Mutation<DWFlag, DWFlag> Enable(this ICrdt<DWFlag> flag, ReplayContext context, long n = 0) =>
        Of(flag, context).Enable(DotOf(context, n));

    /// <summary>Disables the flag. That wins over a concurrent enabling.</summary>
    public static Mutation<DWFlag, DWFlag> Disable(this ICrdt<DWFlag> flag, ReplayContext context, long n = 0) =>
        Of(flag, context).Disable(DotOf(context, n));
}
