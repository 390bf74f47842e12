using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class ReplicatedText
{
    /// <summary>Applies a prepared edit. It takes one number for each character, so give each action one edit.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedText, Delta> Apply(Edit edit, ReplayContext context, long n = 0) => Apply(edit, DotOf(context, n));

    /// <summary>Applies a prepared edit. It takes one number for each character, so give each action one edit.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedText, Delta> Apply(ShortEdit edit, ReplayContext context, long n = 0) =>
        Apply(EditOf(edit, context), DotOf(context, n));

    /// <summary>Keeps only the place of a refused edit, so that later edits beside it take effect.</summary>
    [OverloadResolutionPriority(-1)]
    public ReplicatedText Reject(Edit edit, ReplayContext context, long n = 0) => Reject(edit, DotOf(context, n));

    /// <summary>
    /// Inserts text at an index. The author may have meant another place, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedText, Delta> Insert(int index, string text, ReplayContext context, long n = 0) =>
        Insert(index, text, DotOf(context, n));

    /// <summary>
    /// Replaces the text at an index. The author may have meant another place, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedText, Delta> Replace(int index, int length, string text, ReplayContext context, long n = 0) =>
        Replace(index, length, text, DotOf(context, n));

    /// <summary>
    /// Deletes the text at an index. The author may have meant another place, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<ReplicatedText, Delta> Delete(int index, int length, ReplayContext context) =>
        Checked(this, context).Delete(index, length);
}

public sealed partial class ReplicatedList<T>
{
    /// <summary>Applies a prepared edit. It takes one number for each item, so give each action one edit.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedList<T>, Delta> Apply(Edit edit, ReplayContext context, long n = 0) =>
        Apply(edit, DotOf(context, n), StampOf(context));

    /// <summary>Keeps only the place of a refused edit, so that later edits beside it take effect.</summary>
    [OverloadResolutionPriority(-1)]
    public ReplicatedList<T> Reject(Edit edit, ReplayContext context, long n = 0) => Reject(edit, DotOf(context, n));

    /// <summary>
    /// Inserts an item at an index. The author may have meant another place, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedList<T>, Delta> Insert(int index, T item, ReplayContext context, long n = 0) =>
        Insert(index, item, DotOf(context, n));

    /// <summary>
    /// Moves the item at an index. The author may have meant another place, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedList<T>, Delta> Move(int from, int to, ReplayContext context, long n = 0) =>
        Move(from, to, DotOf(context, n), StampOf(context));

    /// <summary>
    /// Removes items at an index. The author may have meant another place, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<ReplicatedList<T>, Delta> Remove(int index, ReplayContext context, int count = 1) =>
        Checked(this, context).Remove(index, count);
}
