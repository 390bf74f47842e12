using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class OneWayFlag
{
    /// <summary>Enables the flag for good.</summary>
    public Mutation<OneWayFlag, OneWayFlag> Enable(ReplayContext context) => Checked(this, context).Enable();
}

public sealed partial class EWFlag
{
    /// <summary>Enables the flag. That wins over a concurrent disabling.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<EWFlag, EWFlag> Enable(ReplayContext context, long n = 0) => Enable(DotOf(context, n));

    /// <summary>Takes back the enablings that the author had observed.</summary>
    public Mutation<EWFlag, EWFlag> Disable(ObservedDots observed, ReplayContext context) => Checked(this, context).Disable(observed);

    /// <summary>
    /// Disables the flag. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<EWFlag, EWFlag> Disable(ReplayContext context) => Checked(this, context).Disable();
}

public sealed partial class DWFlag
{
    /// <summary>Enables the flag, and takes back the disablings that the author had observed.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<DWFlag, DWFlag> Enable(ObservedDots observed, ReplayContext context, long n = 0) => Enable(DotOf(context, n), observed);

    /// <summary>
    /// Enables the flag. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<DWFlag, DWFlag> Enable(ReplayContext context, long n = 0) => Enable(DotOf(context, n));

    /// <summary>Disables the flag. That wins over a concurrent enabling.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<DWFlag, DWFlag> Disable(ReplayContext context, long n = 0) => Disable(DotOf(context, n));
}
