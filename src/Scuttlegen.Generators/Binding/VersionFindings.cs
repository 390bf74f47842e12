using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>What is wrong with the versions that reducers and guards serve.</summary>
/// <param name="symbolOf">Finds the method of a model, if this compilation declares it.</param>
/// <param name="report">Takes a finding about a method.</param>
internal sealed class VersionFindings(Func<object, IMethodSymbol?> symbolOf, Action<IMethodSymbol, Diagnostic> report)
{
    /// <summary>Reports the versions whose updates no reducer takes.</summary>
    public void ReportGaps(StoreBinding binding)
    {
        for (var kind = 0; kind < binding.Kinds.Count; kind++)
        {
            if (binding.Kinds[kind].WrittenBy is null) continue;
            var versions = binding.VersionedKinds.Where(other => other.WrittenBy!.Kind == kind).Append(binding.Kinds[kind])
                .OrderBy(static version => version.WrittenBy!.First).ToList();
            var slots = versions.SelectMany(static version => SlotsOf(version)).Select(static slot => slot.Slice)
                .Distinct(StringComparer.Ordinal).ToList();
            for (var i = 0; i < versions.Count; i++)
            {
                // An action may get a reducer of one more slice at any time. But one that stops and begins again has forgotten a version.
                var isForgotten = slots.Exists(slot =>
                    !Has(versions[i], slot)
                    && versions.Take(i).Any(version => Has(version, slot))
                    && versions.Skip(i + 1).Any(version => Has(version, slot)));
                var isIgnored = !SlotsOf(versions[i]).Any();
                if (!isForgotten && !isIgnored) continue;
                var neighbours = versions.Take(i).Reverse().Concat(versions.Skip(i + 1)).SelectMany(static version => SlotsOf(version));
                var reducer = neighbours.Select(static slot => slot.Reducer)
                    .FirstOrDefault(reducer => reducer.Versions != VersionRange.All);
                if (reducer is null || symbolOf(reducer) is not { } method) continue;
                report(method, Diagnostic.Create(
                    Descriptors.VersionGap, LocationOf(method), binding.Kinds[kind].Action.ShortName,
                    ContractText.Describe(versions[i].WrittenBy!), isIgnored ? "nothing" : "too little", reducer.DisplayName));
            }
        }
    }

    /// <summary>Reports each reducer that draws under another name than the reducer of the first version does.</summary>
    /// <param name="draws">The draws of one store.</param>
    /// <param name="canDraw">Whether a method can draw under its own name.</param>
    public void ReportOtherDraws(IEnumerable<DeclaredDraws> draws, Func<DeclaredDraws, bool> canDraw)
    {
        foreach (var turns in draws.Where(static draw => !draw.IsGuard).GroupBy(static draw => (draw.Kind, draw.Slice)))
        {
            var first = turns.OrderBy(static draw => draw.Versions.Since).First();
            foreach (var later in turns.Where(draw => draw.Name != first.Name && draw.Versions.Since > first.Versions.Until))
            {
                if (later.Symbol is not { } method) continue;
                if (!turns.Any(canDraw)) continue;
                report(method, Diagnostic.Create(
                    Descriptors.DrawsDiffer, LocationOf(method), later.Method, first.Method, ContractText.Quote(first.Name)));
            }
        }
    }

    /// <summary>Reports a reducer or guard that begins later than all stores which it is for.</summary>
    public void ReportIfNotBegun(object model, string name, VersionRange versions, IEnumerable<StoreModel> stores)
    {
        var latest = stores.OrderByDescending(static store => store.Version).FirstOrDefault();
        if (latest is null || versions.Since <= latest.Version || symbolOf(model) is not { } method) return;
        report(method, Diagnostic.Create(
            Descriptors.NotYetBegun, LocationOf(method), name, versions.Since, latest.Identifier, latest.Version));
    }

    private static Location? LocationOf(IMethodSymbol method) =>
        Attributes.LocationOf(Attributes.Find(method, Attributes.Reducer) ?? Attributes.Find(method, Attributes.Guard));

    private static bool Has(KindBinding version, string slot) => SlotsOf(version).Any(other => other.Slice == slot);

    private static IEnumerable<(string Slice, ReducerModel Reducer)> SlotsOf(KindBinding version)
    {
        foreach (var slice in version.Slices) yield return (slice.Slice.Name, slice.Reducer);
        if (version.Root is { } root) yield return (ReducerSlots.Root, root);
    }
}
