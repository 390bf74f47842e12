using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <inheritdoc/>
internal sealed class HistoryInspection<TState>(History<TState> history) : HistoryInspection
{
    private readonly ReplayTable<TState> _table = history.Table;
    private readonly VisitedStates<TState> _visited = new(history);

    private History<TState> History => history;

    public override int Count => history.Count;

    public override int? ConfirmedCount => history.Confirmed?.Count;

    public override bool IsHalted => history.IsHalted;

    public override Update this[int index] => history[index];

    public override bool IsOfKind(int index, int kind)
    {
        ref readonly var entry = ref history.EntryAt(index);
        if (entry.Kind == LogEntry.NoKind) return false;
        return entry.Action is ActionGroup group
            ? group.Parts.Any(part => _table.WithoutVersion(part.Kind) == kind)
            : _table.WithoutVersion(entry.Kind) == kind;
    }

    public override bool MayWrite(int index, ulong slices)
    {
        ref readonly var entry = ref history.EntryAt(index);
        if (entry.Kind == LogEntry.NoKind) return false;
        return ((entry.Action is ActionGroup group ? group.Facts : _table.Facts[entry.Kind]).Writes & slices) != 0;
    }

    public override (int First, int Last) SharedWith(HistoryInspection earlier) =>
        history.SharedWith(((HistoryInspection<TState>)earlier).History);

    public override void ReuseStates(HistoryInspection earlier, int same) =>
        _visited.TakeOver(((HistoryInspection<TState>)earlier)._visited, same);

    public override int CountUpTo(Stamp stamp) => history.CountUpTo(stamp);

    public override IReadOnlyList<UnappliedCause?> Judge(int start, int count) =>
        history.Judge(start, count, history.IsHalted || count == 0 ? history.InitialState : _visited.After(start));

    public override EncodedValue? EncodeStateAfter(int count) => _table.HasStateCodec ? EncodeState(_visited.After(count)) : null;

    public override object? StateAfter(int count) => _visited.After(count);

    public override (EncodedValue Before, EncodedValue After)? EncodeStep(int index)
    {
        if (!_table.HasStateCodec) return null;
        var before = _visited.After(index);
        return (EncodeState(before), EncodeState(history.Apply(before, index, index + 1)));
    }

    public override ImmutableArray<EncodedAction> EncodeActions(int index)
    {
        ref readonly var entry = ref history.EntryAt(index);
        if (entry.Kind == LogEntry.NoKind) return [];
        if (entry.Action is ActionGroup group)
            return [.. group.Parts.Select(part => Encode(_table.WithoutVersion(part.Kind), part.Action))];
        var kind = _table.WithoutVersion(entry.Kind);

        // Local kinds follow the gossiped ones in the table, and their actions cannot be encoded.
        return kind < _table.Kinds.Length ? [Encode(kind, history[index].Action!)] : [];
    }

    public override ReadOnlyMemory<byte> Record(int start, int count) => UpdateRecording.Record(history, start, count);

    public override IEnumerable<(int Start, (EncodedValue Before, EncodedValue After)? States)> EncodeChangesBackwards(
        int end, int stride, ulong slices)
    {
        if (!_table.HasStateCodec) throw new NotSupportedException("The type of the state has no canonical form (rule SCUT4001).");
        var later = _visited.After(end);
        foreach (var (start, state) in StatesBefore(end))
        {
            // Each item of the result spans 'stride' updates, so skip the states in between. The item that begins at the first update may
            // span fewer.
            if (start > 0 && end - start < stride) continue;
            var isSame = _table.AreIdentical(state, later, slices);
            yield return (start, isSame ? null : (EncodeSlices(state), EncodeSlices(history.Apply(state, start, end))));
            (end, later) = (start, state);
        }

        EncodedValue EncodeSlices(TState state) => EncodeState(_table.Combine(history.InitialState, state, slices));
    }

    /// <summary>Enumerates the state before each of the first <paramref name="end"/> updates, the latest first.</summary>
    private IEnumerable<Checkpoint<TState>> StatesBefore(int end)
    {
        // States can only be computed forwards. So go through the history in parts, the last part first: replay each part from the state at
        // its beginning, and return its states backwards.
        for (var count = end - 1; count > 0;)
        {
            foreach (var (_, state) in history.WithStatesBackwards(_visited.StartOfPart(count), count))
                yield return new Checkpoint<TState>(count--, state);
        }

        if (end > 0) yield return new Checkpoint<TState>(0, history.InitialState);
    }

    private EncodedAction Encode(int kind, object action)
    {
        using var buffer = new GrowingBuffer { Objects = [] };
        var writer = new CborWriter(buffer);
        _table.Write(kind, action, ref writer);
        return new EncodedAction(_table.Kinds[kind], ToValue(writer.Written, buffer));
    }

    private EncodedValue EncodeState(TState state)
    {
        using var buffer = new GrowingBuffer { Objects = [] };
        var writer = new CborWriter(buffer) { IsState = true };
        _table.WriteState(state, ref writer);
        return ToValue(writer.Written, buffer) with { LocalSlices = _table.GetLocalSlices(state) };
    }

    private static EncodedValue ToValue(ReadOnlySpan<byte> bytes, GrowingBuffer buffer) =>
        new(bytes.ToArray(), new Dictionary<int, object>(buffer.Objects!));
}
