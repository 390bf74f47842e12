using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Knows a store's kinds by name, and reads actions from payloads. It raises no events.</summary>
internal sealed class ActionReader<TState>
{
    private readonly ReplayTable<TState> _table;

    // The index of each kind that the store knows, by name.
    private readonly Dictionary<string, int> _kinds = new(StringComparer.Ordinal);

    // The slices of the state that actions with skipped members have written.
    private ulong _incompleteSlices;

    public ActionReader(ReplayTable<TState> table)
    {
        _table = table;
        for (var i = 0; i < table.Kinds.Length; i++) _kinds.Add(table.Kinds[i], i);

        // A table without types, such as that of a keeper, decodes no update with several actions.
        if (!table.ActionTypes.IsEmpty) _kinds.Add(ActionGroup.Kind, LogEntry.GroupKind);
    }

    /// <summary>
    /// The kind of the first decoded action that had members which a later version of the application has appended; <see langword="null"/>
    /// if there was none. The decoded action lacks these members.
    /// </summary>
    public string? KindWithSkippedMembers { get; private set; }

    /// <summary>The index of a kind; <see cref="LogEntry.NoKind"/> if this store does not know it.</summary>
    public int KindOf(string name) => _kinds.GetValueOrDefault(name, LogEntry.NoKind);

    /// <summary>Whether this store knows the kind.</summary>
    public bool TryGetKind(string name, out int kind) => _kinds.TryGetValue(name, out kind);

    /// <summary>Whether skipped members may have changed the slices that a kind writes.</summary>
    public bool HasSkippedDataOf(int kind) => (_incompleteSlices & SlicesOf(kind)) != 0;

    /// <summary>Decodes an action that this peer has just encoded, so that this peer reduces the same value as the receivers.</summary>
    /// <exception cref="ActionRefusedException">The encoded action cannot be decoded.</exception>
    public object ReadOwn(int kind, ReadOnlySpan<byte> payload)
    {
        try
        {
            return Read(kind, payload, out _)!;
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            throw new ActionRefusedException(
                _table.NameOf(kind),
                $"The action '{_table.NameOf(kind)}' cannot be decoded again, so every peer would ignore it: {exception.Message}",
                exception);
        }
    }

    /// <summary>Decodes the action of an update that is not in the log yet.</summary>
    public bool TryRead(int kind, ReadOnlySpan<byte> payload, out object? action)
    {
        try
        {
            action = Read(kind, payload, out _);
            return action is not null;
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            action = null;
            return false;
        }
    }

    /// <summary>Decodes the payload of an update: an action, or an <see cref="ActionGroup"/>.</summary>
    /// <returns>The action or group; <see langword="null"/> if the store does not know the kind of an action in the group.</returns>
    public object? Read(int kind, ReadOnlySpan<byte> payload, out string? unknownKind)
    {
        unknownKind = null;
        if (kind == LogEntry.GroupKind)
        {
            // From now on, replays have to look for updates with several actions.
            _table.HasGroups = true;
            return GroupCodec.Read(_table, _kinds, payload, out unknownKind, NoteSkipped);
        }

        var reader = new CborReader(payload);
        var action = _table.Read(kind, ref reader);
        reader.EnsureEnd();
        if (reader.HasSkippedMembers) NoteSkipped(kind);
        return action;
    }

    private void NoteSkipped(int kind)
    {
        KindWithSkippedMembers ??= _table.Kinds[kind];
        _incompleteSlices |= SlicesOf(kind);
    }

    private ulong SlicesOf(int kind) => kind < _table.Facts.Length ? _table.Facts[kind].Writes : ulong.MaxValue;
}
