using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class TextMarks
{
    /// <summary>Applies a prepared edit. It takes one number for each mark, so give each action one edit.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<TextMarks, TextMarks> Apply(Edit? edit, ReplayContext context, long n = 0) =>
        Apply(edit, DotOf(context, n), StampOf(context));
}
