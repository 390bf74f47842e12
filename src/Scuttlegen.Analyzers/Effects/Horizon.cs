namespace Scuttlegen.Analyzers.Effects;

/// <summary>
/// Limits how much code is bound and read. An entry point that fits the limit is read completely. All others share the limit once, and get
/// the members nearest to them. So the order of questions does not decide what is read. Safe for use by many threads.
/// </summary>
/// <param name="entryPoints">Lists all entry points of the compilation.</param>
/// <param name="factsOf">Reads a member.</param>
internal sealed class Horizon(
    Func<CancellationToken, IEnumerable<Callee>> entryPoints, Func<Callee, CancellationToken, MethodFacts> factsOf)
{
    /// <summary>The most members with code that an entry point may reach. A spreadsheet engine has less than half as many.</summary>
    public const int MaxMembers = 5_000;

    /// <summary>A longer member counts several times.</summary>
    private const int OperationsPerMember = 200;

    private HashSet<Callee>? _within;

    /// <summary>Whether all code that the entry point reaches is read.</summary>
    public bool Covers(Callee entry, CancellationToken cancellation) => Search([entry], cancellation).IsComplete;

    /// <summary>The facts of a member, or <see cref="MethodFacts.Unread"/>. The first call binds every entry point.</summary>
    public MethodFacts FactsOf(Callee member, CancellationToken cancellation) =>
        (_within ??= FindWithin(cancellation)).Contains(member) ? factsOf(member, cancellation) : MethodFacts.Unread;

    private HashSet<Callee> FindWithin(CancellationToken cancellation)
    {
        var inSourceOrder = Comparer<Callee>.Create(SourceOrder.Compare);
        var entries = entryPoints(cancellation).Distinct().OrderBy(static entry => entry, inSourceOrder).ToList();
        if (Search(entries, cancellation) is (var all, IsComplete: true))
            return all;

        var isCovered = entries.ToLookup(entry => Covers(entry, cancellation));
        var within = Search([.. isCovered[false]], cancellation).Read;
        within.UnionWith(DepthFirst.From(isCovered[true], callee => callee.Choice?.Members ?? factsOf(callee, cancellation).Callees));
        return within;
    }

    /// <summary>Reads breadth first. The entry points themselves are always read, and do not count.</summary>
    private (HashSet<Callee> Read, bool IsComplete) Search(List<Callee> entries, CancellationToken cancellation)
    {
        var seen = new HashSet<Callee>(entries);
        var pending = new Queue<Callee>(entries);
        var members = 0;
        for (var index = 0; pending.Count > 0 && members <= MaxMembers; index++)
        {
            cancellation.ThrowIfCancellationRequested();
            var callee = pending.Dequeue();
            var facts = callee.Choice is null ? factsOf(callee, cancellation) : MethodFacts.None;
            if (index >= entries.Count)
                members += (facts.Size + OperationsPerMember - 1) / OperationsPerMember;
            foreach (var next in (callee.Choice?.Members ?? facts.Callees).Where(seen.Add))
                pending.Enqueue(next);
        }

        seen.ExceptWith(pending);
        return (seen, members <= MaxMembers);
    }
}
