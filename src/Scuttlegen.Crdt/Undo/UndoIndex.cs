using System.Runtime.CompilerServices;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt.Undo;

/// <summary>A note about how much of one action is left to undo.</summary>
internal abstract record Progress(Dot Dot);

/// <summary>The indexes that all inverses of one undo share, so that the work for an edit does not grow with the step.</summary>
internal sealed class UndoIndex(IReadOnlyList<object> notes)
{
    private static readonly ConditionalWeakTable<IReadOnlyList<object>, UndoIndex> Known = [];

    private readonly RunIndex _originals = new();
    private readonly RunIndex _copies = new();
    private readonly Dictionary<Dot, List<Progress>> _progress = [];
    private readonly Dictionary<object, FormerLayouts> _layouts = new(ReferenceEqualityComparer.Instance);
    private int _count;

    /// <summary>The number of the last note that is a copy; -1 if there is none.</summary>
    public int LastCopy { get; private set; } = -1;

    /// <summary>Gets the index of a list that only grows, and adds the new notes.</summary>
    public static UndoIndex Of(IReadOnlyList<object> notes)
    {
        var index = Known.GetValue(notes, static notes => new UndoIndex(notes));
        while (index._count < notes.Count) index.Add(index._count++);
        return index;
    }

    /// <summary>The notes from a number on that have copied a part of a run.</summary>
    public IEnumerable<(Copy Copy, int Number)> CopiesOf(IdRun run, int first) =>
        From(_originals.Near(run), first).Where(found => found.Copy.Overlaps(run, out _, out _));

    /// <summary>The notes from a number on whose new elements may be in a run.</summary>
    public IEnumerable<Copy> CopiesNear(IdRun run, int first) => From(_copies.Near(run), first).Select(static found => found.Copy);

    public IEnumerable<Progress> ProgressOf(Dot action) => _progress.GetValueOrDefault(action) ?? [];

    public FormerLayouts LayoutsOf(TextMarks marks)
    {
        if (!_layouts.ContainsKey(marks.Lineage)) _layouts.Add(marks.Lineage, new FormerLayouts());
        return _layouts[marks.Lineage];
    }

    private IEnumerable<(Copy Copy, int Number)> From(IEnumerable<int> numbers, int first) =>
        numbers.Where(number => number >= first).Select(number => ((Copy)notes[number], number));

    private void Add(int number)
    {
        switch (notes[number])
        {
            case Copy copy:
                LastCopy = number;
                _originals.Add(copy.Original, number);
                foreach (var run in copy.Of(copy.Original)) _copies.Add(run, number);
                break;
            case Progress progress:
                _progress.TryAdd(progress.Dot, []);
                _progress[progress.Dot].Add(progress);
                break;
        }
    }
}
