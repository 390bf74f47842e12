using System.Reflection;
using Scuttlegen.People;
using Scuttlegen.Runtime;
using Scuttlegen.Tables;

namespace Scuttlegen.Hosting;

/// <summary>The bytes of one update.</summary>
internal readonly record struct EncodedAction(string Kind, byte[] Payload);

/// <summary>Encodes the updates that a host makes in its own rounds. Only one thread may use it at a time.</summary>
/// <param name="table">The store's codecs.</param>
/// <param name="areValuesNew">Whether the application has just made the values. Stored rows and schedules are taken as they are.</param>
internal sealed class HostEncoder<TState>(ReplayTable<TState> table, bool areValuesNew = false)
{
    private readonly ActionKinds<TState> _kinds = new(table);
    private readonly ActionEncoder<TState> _encoder = new(table) { RefusesHarmfulValues = areValuesNew };
    private readonly HashSet<Type> _forOwners = [];

    /// <summary>Encodes actions that only the host may dispatch, as one update.</summary>
    /// <exception cref="InvalidOperationException">A device could dispatch one of them too.</exception>
    /// <exception cref="ActionRefusedException">The store does not know one of them, or they are too large.</exception>
    public EncodedAction EncodeOwn(params IEnumerable<IGossipAction> actions) =>
        actions.FirstOrDefault(action => action is not (null or IRowEdit) && !IsForOwners(action.GetType())) is { } open
            ? throw new InvalidOperationException(
                $"A device could dispatch '{open.GetType().Name}' in the server's place. Mark it [DispatchedBy(AccessRole.Owner)].")
            : Encode(actions);

    public EncodedAction Encode(params IEnumerable<IGossipAction> actions)
    {
        var group = _kinds.Join(actions);
        return group.Parts is [var only]
            ? new(only.KindName, _encoder.EncodeNew(only.Kind, only.Action).ToArray())
            : new(ActionGroup.Kind, _encoder.EncodeNew(group, static part => part.Action));
    }

    [System.Diagnostics.CodeAnalysis.UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Hosts are not trimmed.")]
    private bool IsForOwners(Type action) => _forOwners.Contains(action)
        || (action.GetInterfaces().Append(action).Any(IsMarked) && _forOwners.Add(action));

    private static bool IsMarked(Type type) => type.GetCustomAttribute<DispatchedByAttribute>()?.Access == AccessRole.Owner;
}
