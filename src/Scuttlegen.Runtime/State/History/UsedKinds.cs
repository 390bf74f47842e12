namespace Scuttlegen;

/// <summary>Notes the kinds of the updates that a peer has decoded or written.</summary>
internal sealed class UsedKinds(int count)
{
    private readonly bool[] _isUsed = new bool[count];

    /// <summary>The kinds, in the order of their first use.</summary>
    public List<int> All { get; } = [];

    /// <summary>The names of the kinds of which an update could not be decoded.</summary>
    public HashSet<string> Undecodable { get; } = [];

    public void Note(int kind, object? action)
    {
        if (action is ActionGroup group)
        {
            foreach (var part in group.Parts) Note(part.Kind, part.Action);
        }
        else if (!_isUsed[kind])
        {
            _isUsed[kind] = true;
            All.Add(kind);
        }
    }

    public void Clear()
    {
        Array.Clear(_isUsed);
        All.Clear();
    }
}
