namespace Scuttlegen.Undo;

/// <summary>The notes since the first update of a step. The list lasts for one undo and only grows, so inverses can index it.</summary>
internal sealed class StepNotes
{
    private readonly Dictionary<NoteChain, int> _positions = [];

    public StepNotes(NoteChain first)
    {
        _positions[first] = 0;
        foreach (var (note, link) in first.Following())
        {
            if (!link.IsVoid) All.Add(note);
            _positions[link] = All.Count;
        }
    }

    /// <summary>Includes the notes of the inverses that are being prepared. If those are not dispatched, the undo ends.</summary>
    public List<object> All { get; } = [];

    /// <summary>The index of the first note after the link of one of the step's updates.</summary>
    public int IndexAfter(NoteChain link) => _positions[link];
}
