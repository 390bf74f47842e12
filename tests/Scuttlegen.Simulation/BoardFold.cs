using System.Collections.Immutable;
using System.Globalization;

namespace Scuttlegen.Simulation;

/// <summary>
/// Computes the state from the beginning of the log on, in one simple loop without slices, checkpoints or a replay table. The state of the
/// history must always equal this result.
/// </summary>
internal sealed class BoardFold(BoardVersion version, Board start)
{
    private readonly List<string> _notes = [.. start.Notes];
    private ImmutableSortedDictionary<ulong, Card> _cards = start.Cards;
    private long _value = start.Value;
    private int _stock = start.Stock;
    private long _tally = start.Tally;
    private long _summary = start.Summary;
    private long _sales = version.Read(start).Sales;
    private int _minimum = version.Read(start).Minimum;

    public Board State => new(_value, [.. _notes], _stock, _tally, _summary, _cards, _sales, _minimum);

    /// <summary>Applies the actions of one update: all of them, or none.</summary>
    /// <param name="actions">The actions.</param>
    /// <param name="source">The source of the update.</param>
    /// <param name="sequence">The update's sequence.</param>
    /// <param name="writtenBy">The version of the application that wrote it.</param>
    public void Apply(IReadOnlyList<BoardAction> actions, Source source, ulong sequence, int writtenBy)
    {
        if (actions.Any(action => action.Kind == version.Without)) return;
        var before = actions.Count > 1 ? State : null;
        for (var i = 0; i < actions.Count; i++)
        {
            if (TryApply(actions[i], source, sequence + ((ulong)i << 40), writtenBy)) continue;
            if (before is not null) GoBackTo(before);
            return;
        }
    }

    /// <returns>Whether the action has an effect: no guard refuses it, and no reducer throws.</returns>
    private bool TryApply(BoardAction action, Source source, ulong drawSequence, int writtenBy)
    {
        unchecked
        {
            switch (action.Kind)
            {
                case BoardKind.Added:
                    _value += action.Amount * version.FactorOf(writtenBy, _minimum);
                    break;
                case BoardKind.Required when version.HasSales:
                    _minimum = 2;
                    break;
                case BoardKind.Audited:
                    _stock = Math.Min(_stock + 1, version.MaxStock);
                    _summary = (((_summary * 31) + _value) * 31) + (_notes.Count * 7) + _stock;
                    break;
                case BoardKind.Counted:
                    _tally += action.Amount;
                    break;
                case BoardKind.Multiplied:
                    _value *= action.Amount;
                    break;
                case BoardKind.Noted:
                    var draw = DrawStream.Create(SimulatedPeer.Store, source, drawSequence, BoardTable.NotedReducer).NextBelow(1000);
                    Note(action.Text + "#" + draw.ToString(CultureInfo.InvariantCulture));
                    break;
                case BoardKind.Failed:
                    return false;
                case BoardKind.Sold:
                    if (_stock < action.Amount) return false;
                    _stock -= action.Amount;
                    _value += action.Amount;
                    if (version.HasSales) _sales++;
                    break;
                case BoardKind.Split:
                    if (_value % 4 == 0) return false;
                    _value /= 2;
                    Note("split " + action.Number.ToString(CultureInfo.InvariantCulture));
                    break;
                case BoardKind.Stocked:
                    _stock = Math.Min(_stock + action.Amount, version.MaxStock);
                    break;
                case BoardKind.Titled:
                    _cards = _cards.Add(
                        DrawStream.Create(SimulatedPeer.Store, source, drawSequence, BoardTable.TitledReducer).NextUInt64(),
                        new Card(action.Number, 0));
                    break;
                case BoardKind.Touched when _cards.TryGetValue(BoardTable.IdIn(action), out var card):
                    _cards = _cards.SetItem(BoardTable.IdIn(action), card with { TouchedBy = action.Number });
                    break;
            }
        }

        return true;
    }

    private void GoBackTo(Board state)
    {
        (_value, _stock, _tally, _summary, _sales) = (state.Value, state.Stock, state.Tally, state.Summary, state.Sales);
        _minimum = state.Minimum;
        _notes.Clear();
        _notes.AddRange(state.Notes);
        _cards = state.Cards;
    }

    private void Note(string note)
    {
        _notes.Add(note);
        if (_notes.Count > Board.MaxNotes) _notes.RemoveAt(0);
    }
}
