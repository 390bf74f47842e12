using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Contract;

/// <summary>A released name of draws, and what draws in its place.</summary>
/// <param name="Slice">What the attribute must say of the slice, because the method serves several.</param>
internal sealed record RenamedDraws(DrawLine Line, DeclaredDraws Now, string? Slice)
{
    /// <summary>For the code fix.</summary>
    public ImmutableDictionary<string, string?> Properties
    {
        get
        {
            var properties = ImmutableDictionary<string, string?>.Empty.Add("DrawsAs", Line.Name);
            return Slice is null ? properties : properties.Add("Slice", Slice);
        }
    }

    public string Attribute => Slice is null ? For(Line) : $"[DrawsAs({ContractText.Quote(Line.Name)}, Slice = {ContractText.Quote(Slice)})]";

    public static string For(DrawLine line) => $"[DrawsAs({ContractText.Quote(line.Name)})]";
}

/// <summary>The released names under which nothing draws any more.</summary>
/// <param name="Renamed">Those whose place a method of this compilation has taken, by all that can be seen.</param>
/// <param name="Lost">The others: what became of them, and the way out.</param>
/// <param name="Superfluous">
/// The lines that protect nothing. Format 2 lists each method that takes a <c>ReplayContext</c>, so a line there counts only if its method,
/// or the method that took its place, can draw.
/// </param>
internal sealed record ReleasedDraws(
    IReadOnlyList<RenamedDraws> Renamed,
    IReadOnlyList<(DrawLine Line, string What, string WayOut)> Lost,
    IReadOnlyList<DrawLine> Superfluous)
{
    public static ReleasedDraws Compare(WireContract contract, ContractFile shipped, Findings findings, DeclaredActions actions)
    {
        var renamed = new List<RenamedDraws>();
        var lost = new List<(DrawLine, string, string)>();
        var superfluous = new List<DrawLine>();
        var uses = new DrawUses(actions.Compilation);
        foreach (var store in shipped.Draws.GroupBy(line => line.Store, StringComparer.Ordinal))
        {
            if (findings.Stores.Contains(store.Key))
                CompareStore(store.ToList(), findings.Draws.Where(draw => draw.Store == store.Key).ToList());
            else if (findings.AreStoresSound && !shipped.HasStore(store.Key))
            {
                lost.Add((
                    store.First(), $"The store \"{store.Key}\" is not declared any more, and its name seeds all draws",
                    "keep the name of the store that took its place with "
                    + $"[GossipStore(typeof(…), Name = {ContractText.Quote(store.Key)})]"));
            }
        }

        return new ReleasedDraws(renamed, lost, superfluous);

        void CompareStore(List<DrawLine> released, List<DeclaredDraws> declared)
        {
            var free = declared.Where(draw => released.TrueForAll(line => line.Name != draw.Name)).ToList();
            foreach (var line in released.Where(line => IsReduced(KeptDraws.KindOf(line.Name))))
            {
                var holders = declared.FindAll(draw => draw.Name == line.Name);
                var heirs = free.FindAll(draw => draw.Kind == KeptDraws.KindOf(line.Name) && draw.IsGuard == IsGuard(line.Name));
                if (holders.Count > 0)
                {
                    if (contract.HasOldFormat && !holders.Exists(uses.CanDraw))
                    {
                        superfluous.Add(line);
                        continue;
                    }

                    // Methods that take turns from version to version share the name: else an update would have other draws on peers of
                    // another version.
                    foreach (var draw in heirs.Where(draw => uses.CanDraw(draw) && holders.TrueForAll(other => TakeTurns(draw, other))))
                        Rename(line, draw);
                    continue;
                }

                var successor = heirs
                    .Where(draw => contract.HasOldFormat || uses.CanDraw(draw))
                    .OrderByDescending(draw => Likeness(draw, line.Name)).ThenByDescending(uses.CanDraw)
                    .ThenBy(draw => draw.Name, StringComparer.Ordinal)
                    .FirstOrDefault();
                if (contract.HasOldFormat && (successor is null || !uses.CanDraw(successor)))
                {
                    if (successor is not null) free.Remove(successor);
                    superfluous.Add(line);
                    continue;
                }

                if (successor is not null)
                {
                    Rename(line, successor);
                    continue;
                }

                lost.Add((
                    line, $"Nothing in the store '{line.Store}' draws under this name any more",
                    $"mark the method that took its place with {RenamedDraws.For(line)}"));
            }

            void Rename(DrawLine line, DeclaredDraws successor)
            {
                free.Remove(successor);
                if (successor.Symbol is null)
                {
                    lost.Add((
                        line, $"'{successor.Method}', which another project declares, draws under another name than the release did",
                        $"mark it there with {RenamedDraws.For(line)}"));
                    return;
                }

                var servesSeveral = findings.Draws.Any(draw =>
                    draw.Kind == successor.Kind && draw.Slice != successor.Slice
                    && SymbolEqualityComparer.Default.Equals(draw.Symbol, successor.Symbol));
                renamed.Add(new RenamedDraws(line, successor, servesSeveral ? successor.Slice : null));
            }
        }

        // Of a kind that is gone, its own line tells.
        bool IsReduced(string? kind) =>
            kind is not null
            && (contract.Unshipped?.Find(kind) ?? shipped.Find(kind)) is not { IsRemoved: true }
            && (shipped.Find(kind) is null || actions.Declare(kind));
    }

    private static bool TakeTurns(DeclaredDraws one, DeclaredDraws other) =>
        one.Slice == other.Slice && !one.Versions.Overlaps(other.Versions);

    private static bool IsGuard(string name) => name.StartsWith("guard ", StringComparison.Ordinal);

    /// <summary>How much of the old name the new one still has: rather the slice than the method, rather the method than its type.</summary>
    private static int Likeness(DeclaredDraws draw, string name)
    {
        var (type, method, slice) = Split(name);
        var (typeNow, methodNow, _) = Split(draw.Name);
        return ((draw.Slice ?? "") == slice ? 4 : 0) + (method == methodNow ? 2 : 0) + (type == typeNow ? 1 : 0);
    }

    private static (string Type, string Method, string Slice) Split(string name)
    {
        var path = name.Substring(0, name.IndexOf('('));
        var dot = path.LastIndexOf('.');
        return (path.Substring(0, Math.Max(dot, 0)), path.Substring(dot + 1), name.Substring(name.LastIndexOf(')') + 1));
    }
}
