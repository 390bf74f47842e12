using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Draws;

/// <summary>Compares a project's draws with those that its contract records, and lists them for the next release.</summary>
internal sealed class ReleasedCalls(ProjectDraws project, ContractFile? shipped)
{
    private readonly List<DeclaredDraws> _methods = OfLatestStores(project.Findings);
    private readonly IReadOnlyList<CallsLine> _lines = shipped?.Calls ?? [];

    public IEnumerable<Diagnostic> FindChanges() => (
        from line in _lines
        let change = Compare(line)
        where change is not null
        let name = line.IsNamed ? $"named {ContractText.Quote(line.Name.Substring(1))}" : "without a name"
        select Report(change, name, line.Kind, line.Span)).Concat(FindConversions());

    /// <summary>The lines for <see cref="ContractListing"/>. A changed line does not replace the released one.</summary>
    /// <param name="renamed">The methods that have lost their released name.</param>
    public IEnumerable<string> List(IEnumerable<DeclaredDraws> renamed)
    {
        var broken = _lines.Where(line => Compare(line) is not null).ToList();
        var present = _methods.Except(renamed).SelectMany(project.Of).Select(CallsLine.Of)
            .Where(line => !broken.Exists(line.HasSeedOf))
            .OrderByDescending(static line => line.Calls.Count).ThenBy(static line => line.Print(), StringComparer.Ordinal)
            .GroupBy(static line => line.Key, static (_, same) => same.First().Print(), StringComparer.Ordinal);
        return present
            .Concat(broken.Select(static line => ContractListing.Broken + line.Key))
            .Concat(_lines.Where(IsAbandoned).Select(static line => ContractListing.Dropped + line.Key))
            .OrderBy(static line => line, StringComparer.Ordinal);
    }

    private DrawChange? Compare(CallsLine line)
    {
        if (IsAbandoned(line) || !IsReduced(line)) return null;
        var methods = _methods.FindAll(method => method.Store == line.Store && method.Kind == line.Kind);
        return CompareSameVersion(line, methods) ?? CompareNewVersions(line, methods);
    }

    /// <summary>Until it is upgraded, a released peer reduces newer updates with its old method. Their ids must stay, too.</summary>
    private DrawChange? CompareNewVersions(CallsLine line, List<DeclaredDraws> ofKind)
    {
        if (_lines.Any(other => other.Since > line.Since && other.HasSeedOf(line))) return null;
        return ChangesIn(ofKind.Where(method => method.Versions.Since > line.Since), line)
            .Find(static change => change is { IsRemoval: false });
    }

    private List<DrawChange?> ChangesIn(IEnumerable<DeclaredDraws> methods, CallsLine line) =>
    [
        .. methods.SelectMany(project.Of).Where(draws => draws.Name == line.Name)
            .Select(draws => DrawChange.Between(line.Calls, draws.Calls, PlaceOf(draws.Owner))),
    ];

    private DrawChange? CompareSameVersion(CallsLine line, List<DeclaredDraws> ofKind)
    {
        var methods = ofKind
            .Where(method => method.Versions.Since <= line.Since && line.Since <= method.Versions.Until)
            .Where(method => line.IsNamed || method.Name == line.Name)
            .OrderBy(static method => method.IsGuard).ToList();

        // SCUT3022 reports a method that has lost its name.
        if (methods.Count == 0 && !line.IsNamed) return null;
        var changes = ChangesIn(methods, line);
        if (changes.Count > 0) return changes.Contains(null) ? FindRenamed(line, methods) : changes[0];

        var mayHaveMoved = methods.Exists(static method => method.Symbol is null && !TypeNames.IsOfScuttlegen(method.Assembly));
        return mayHaveMoved ? null : DrawChange.Between(line.Calls, [], PlaceOf(methods.FirstOrDefault()));
    }

    /// <summary>Finds a value that now comes from a new name, although its released name still makes as many draws.</summary>
    private DrawChange? FindRenamed(CallsLine line, List<DeclaredDraws> methods)
    {
        var present = methods.SelectMany(project.Of).ToList();
        var kept = present.Where(draws => draws.Name == line.Name).SelectMany(static draws => draws.Calls).Select(static call => call.Text);
        var lost = line.Calls.Except(kept).Where(DrawCall.HasTarget).ToList();
        var renamed = present.Where(draws => !_lines.Any(CallsLine.Of(draws).HasSeedOf))
            .SelectMany(static draws => draws.Calls)
            .FirstOrDefault(call => lost.Contains(call.Text));
        return renamed is null ? null : new(renamed.Place, $"{DrawCall.Describe(renamed.Text)} has another name", "undo that edit");
    }

    /// <summary>Files of 0.3.0 to 0.6.0 list no calls. They still show that a method with only named draws once had others.</summary>
    private IEnumerable<Diagnostic> FindConversions() =>
        from line in shipped is { Format: >= 3 } ? shipped.Draws : []
        where !_lines.Any(calls => calls.Store == line.Store && calls.Name == line.Name)
        let present = _methods.Where(method => method.Store == line.Store && method.Name == line.Name).SelectMany(project.Of).ToList()
        where present.Count > 0 && present.TrueForAll(static draws => draws.IsNamed)
        let change = new DrawChange(present[0].Calls[0].Place, "all draws have a name now", "give names only to new draws")
        select Report(change, "without a name", present[0].Owner.Kind, line.Span);

    private Diagnostic Report(DrawChange change, string name, string kind, TextSpan line) => Diagnostic.Create(
        Descriptors.ChangedDraws, change.Place ?? shipped!.LocationOf(line), name, kind, change.What, change.WayOut,
        shipped!.Text.Lines.IndexOf(line.Start) + 1);

    /// <summary>Whether the user has removed the line with the method's name, because no log needs its draws.</summary>
    private bool IsAbandoned(CallsLine line) =>
        !line.IsNamed && !shipped!.Draws.Any(name => name.Store == line.Store && name.Name == line.Name);

    // Other rules report a missing store or kind.
    private bool IsReduced(CallsLine line) => project.Findings.Bindings
        .Any(binding => binding.Store.StoreName == line.Store && binding.Kinds.Any(kind => kind.Action.Kind == line.Kind));

    private static Location? PlaceOf(DeclaredDraws? method) => method?.Symbol?.Locations[0];

    // A project may keep an earlier version of a store under the same name, to test an upgrade.
    private static List<DeclaredDraws> OfLatestStores(Findings findings)
    {
        var stores = findings.Bindings.Select(static binding => binding.Store).ToList();
        var earlier = stores.FindAll(store => stores.Exists(other => other.StoreName == store.StoreName && other.Version > store.Version));
        return [.. findings.Draws.Where(method => !earlier.Exists(store => store.Type == method.StoreType))];
    }
}
