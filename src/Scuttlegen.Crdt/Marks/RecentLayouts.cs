namespace Scuttlegen.Crdt.Marks;

/// <summary>
/// The last few layouts of marks that descend from each other. The next one is made from one of these, so a key stroke does not visit
/// all marks. No result depends on what is here. Threads need no lock: at worst, one overwrites the entry of another.
/// </summary>
internal sealed class RecentLayouts
{
    // Several editors may show one state, and some of them lag a few versions behind.
    private const int Capacity = 8;

    private MarkedText[] _newestFirst = [];

    public MarkedText Get(MarkMap marks, ReplicatedText text)
    {
        if (Find(marks, text) is { } known) return known;
        foreach (var recent in Volatile.Read(ref _newestFirst))
        {
            if (recent.AddedIn(marks, text) is { } added) return Add(recent.With(marks, text, added));
        }

        return Add(MarkedText.Of(marks, text));
    }

    public MarkedText? Find(MarkMap marks, ReplicatedText text)
    {
        foreach (var recent in Volatile.Read(ref _newestFirst))
        {
            if (recent.Is(marks, text)) return recent;
        }

        return null;
    }

    public MarkedText Add(MarkedText newest)
    {
        var others = Volatile.Read(ref _newestFirst);
        Volatile.Write(ref _newestFirst, [newest, .. others.AsSpan(0, Math.Min(others.Length, Capacity - 1))]);
        return newest;
    }
}
