using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Stands in an <see cref="Update"/> for a logged action with mutable parts. The application gets a copy, so it cannot change the log.
/// </summary>
/// <remarks>
/// Lists compare by reference. So that two reads stay equal, all readers get the same copy until one of them has changed it.
/// </remarks>
internal abstract class ActionCopy(object logged)
{
    private static readonly ConditionalWeakTable<object, SharedCopy> Actions = [];
    private static readonly ConditionalWeakTable<ActionGroup, WeakReference> Groups = [];

    public object Logged => logged;

    /// <summary>It is checked at each use, because several readers may hold one update. Many readers need only the stamp.</summary>
    public abstract object Value { get; }

    /// <summary>The value to pass as the <see cref="Update.Action"/> of an entry.</summary>
    public static object? Of<TState>(ReplayTable<TState> table, in LogEntry entry)
    {
        if (entry.Kind == LogEntry.NoKind) return null;
        return IsMutable(table, entry.Kind, entry.Action!) ? new InTable<TState>(table, entry.Kind, entry.Action!) : entry.Action;
    }

    private static bool IsMutable<TState>(ReplayTable<TState> table, int kind, object action)
    {
        if (action is not ActionGroup group) return table.HasMutableParts(table.WithoutVersion(kind));
        foreach (var part in group.Parts)
        {
            if (IsMutable(table, part.Kind, part.Action)) return true;
        }

        return false;
    }

    private sealed class InTable<TState>(ReplayTable<TState> table, int entryKind, object logged) : ActionCopy(logged)
    {
        public override object Value => Logged is ActionGroup group ? CopyGroup(group) : CopyAction(entryKind, Logged);

        private ActionGroup CopyGroup(ActionGroup group)
        {
            var shared = Groups.GetValue(group, static _ => new WeakReference(null));
            if (shared.Target is ActionGroup known && IsTrueCopy(known, group)) return known;

            var parts = ImmutableArray.CreateRange(
                group.Parts, part => part with { Action = (IGossipAction)CopyAction(part.Kind, part.Action) });
            var fresh = new ActionGroup(parts, group.Facts);
            shared.Target = fresh;
            return fresh;
        }

        private bool IsTrueCopy(ActionGroup copy, ActionGroup group)
        {
            for (var i = 0; i < group.Count; i++)
            {
                var part = group.Parts[i];
                if (!ReferenceEquals(copy[i], CopyAction(part.Kind, part.Action))) return false;
            }

            return true;
        }

        private object CopyAction(int versionedKind, object action)
        {
            var kind = table.WithoutVersion(versionedKind);
            if (!table.HasMutableParts(kind)) return action;
            return Actions.GetValue(action, static _ => new SharedCopy()).Get(table, kind, action);
        }
    }
}
