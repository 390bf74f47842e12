using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Undo;

/// <summary>Finds the notes about a run of elements without visiting all notes.</summary>
internal sealed class RunIndex
{
    private const int BlockBits = 4;

    private readonly Dictionary<(Source Source, UInt128 Block), List<int>> _notes = [];
    private readonly List<int> _all = [];

    public void Add(IdRun run, int note)
    {
        _all.Add(note);
        foreach (var block in BlocksOf(run))
        {
            if (_notes.TryGetValue(block, out var notes)) notes.Add(note);
            else _notes.Add(block, [note]);
        }
    }

    /// <summary>The numbers of all notes whose runs overlap the given one, and of some others.</summary>
    public IEnumerable<int> Near(IdRun run)
    {
        var hasMoreBlocksThanNotes = run.Count >> BlockBits >= _all.Count;
        var notes = hasMoreBlocksThanNotes ? _all : BlocksOf(run).Where(_notes.ContainsKey).SelectMany(block => _notes[block]);
        return notes.Distinct();
    }

    private static IEnumerable<(Source Source, UInt128 Block)> BlocksOf(IdRun run)
    {
        var last = run.First.Plus(run.Count - 1).Coordinate >> BlockBits;
        for (var block = run.First.Coordinate >> BlockBits; block <= last; block++) yield return (run.First.Author!.Source, block);
    }
}
