using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Stands in an <see cref="Update"/> for a logged action with mutable parts. The application gets a copy, so it cannot change the log.
/// </summary>
/// <remarks>
/// Lists compare by reference. So that two reads stay equal, all readers get the same copy until one of them has changed it.
/// </remarks>
internal sealed class ActionCopy(object logged, Func<object> copy)
{
    private static readonly ConditionalWeakTable<object, WeakReference> Shared = [];

    public object Logged => logged;

    /// <summary>It is checked at each use, because several readers may hold one update. Many readers need only the stamp.</summary>
    public object Value => copy();

    /// <summary>The value to pass as the <see cref="Update.Action"/> of an entry.</summary>
    public static object? Of<TState>(ReplayTable<TState> table, in LogEntry entry)
    {
        if (entry.Kind == LogEntry.NoKind) return null;
        return IsMutable(table, entry.Kind, entry.Action!) ? Create(table, entry.Kind, entry.Action!) : entry.Action;
    }

    private static ActionCopy Create<TState>(ReplayTable<TState> table, int kind, object action) =>
        new(action, () => action is ActionGroup group ? CopyGroup(table, group) : CopyAction(table, kind, action));

    private static bool IsMutable<TState>(ReplayTable<TState> table, int kind, object action)
    {
        if (action is not ActionGroup group) return table.HasMutableParts(table.WithoutVersion(kind));
        foreach (var part in group.Parts)
        {
            if (IsMutable(table, part.Kind, part.Action)) return true;
        }

        return false;
    }

    private static object CopyGroup<TState>(ReplayTable<TState> table, ActionGroup group)
    {
        var parts = ImmutableArray.CreateRange(
            group.Parts, part => part with { Action = (IGossipAction)CopyAction(table, part.Kind, part.Action) });
        var fresh = new ActionGroup(parts, group.Facts);
        return Share(group, known => fresh.SequenceEqual<object>((ActionGroup)known, ReferenceEqualityComparer.Instance), () => fresh);
    }

    private static object CopyAction<TState>(ReplayTable<TState> table, int versionedKind, object action)
    {
        var kind = table.WithoutVersion(versionedKind);
        if (!table.HasMutableParts(kind) || Try(() => Encode(action)) is not { } bytes) return action;

        // A type that does not read back as it was has no true copy. Dispatch has reported that.
        return Share(action, IsTrueCopy, () => Try(Decode) is { } decoded && IsTrueCopy(decoded) ? decoded : action);

        bool IsTrueCopy(object other) => bytes.AsSpan().SequenceEqual(Try(() => Encode(other)));

        byte[] Encode(object value)
        {
            var writer = new CborWriter(new byte[table.GetMaxSize(kind, value)]);
            table.Write(kind, value, ref writer);
            return writer.Written.ToArray();
        }

        object Decode()
        {
            var reader = new CborReader(bytes);
            return table.Read(kind, ref reader);
        }
    }

    private static object Share(object logged, Func<object, bool> isUnchanged, Func<object> copy)
    {
        var slot = Shared.GetValue(logged, static _ => new WeakReference(null));
        if (slot.Target is { } known && isUnchanged(known)) return known;
        var fresh = copy();
        slot.Target = fresh;
        return fresh;
    }

    private static T? Try<T>(Func<T> useCodec)
        where T : class
    {
        try
        {
            return useCodec();
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            // For example, a reader has put a null into its copy, which is therefore no true copy.
            return null;
        }
    }
}
