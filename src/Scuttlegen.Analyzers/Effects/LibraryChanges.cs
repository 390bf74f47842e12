using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>
/// Corrects the findings on changed arguments by the code of libraries. The first analysis goes by signatures, which is quick. Where an
/// entry point may change its arguments through a library, a second one reads that code: it withdraws findings, and adds others.
/// </summary>
internal sealed class LibraryChanges(Summaries bySignature, Summaries byCode, FlowContext context, Suppressions suppressions)
{
    public ImmutableArray<Finding> Correct(ImmutableArray<Finding> findings, Entry entry, CancellationToken cancellation)
    {
        if (entry.Kind == EntryKind.Asserted || entry.Kind.Allowed.HasFlag(EffectCategory.InputMutation))
            return findings;
        var use = bySignature.LibraryUseOf(entry.Callee, cancellation);
        if (!use.HasFlag(LibraryUse.PassesObject | LibraryUse.ChangesObject))
            return findings;
        if (!use.HasFlag(LibraryUse.ReadsStatic) && !findings.Any(IsChange) && HasImmutableInputs(entry))
            return findings.RemoveAll(static found => found.Effect.IsOnlyChange);
        if (!byCode.TrySolve(entry.Callee, cancellation))
            return findings;

        var changes = new FindingsReader(byCode, suppressions).Read(entry, cancellation).Where(IsChange).ToList();
        var isComplete = !changes.Exists(static change => change.Trace.IsDoubtful);
        var changesStatic = byCode.LibraryUseOf(entry.Callee, cancellation).HasFlag(LibraryUse.ChangesStatic);
        var kept = findings.RemoveAll(found => IsChange(found)
            ? isComplete && !changes.Exists(change => change.Site == found.Site)
            : found.Effect.IsOnlyChange && !changesStatic);
        var added = changes.GroupBy(static change => change.Site, static (_, same) => same.OrderBy(static one => one.Trace).First())
            .Where(change => !kept.Any(found => Covers(found, change)))
            .Select(AsChangeInLibrary)
            .Where(change => !suppressions.Cover(change.Effect, change.Use, cancellation));
        return kept.AddRange(added);
    }

    private bool HasImmutableInputs(Entry entry) => entry.Callee.Symbol is IMethodSymbol { IsStatic: true } method
        && method.Parameters.Take(2).All(input => IsImmutable(input.Type, new(SymbolEqualityComparer.Default)));

    private bool IsImmutable(ITypeSymbol type, HashSet<ITypeSymbol> seen)
    {
        if (context.Types.IsScalar(type) || !seen.Add(type))
            return true;
        if (type is not INamedTypeSymbol { IsSealed: true } named || FlowTypes.IsDeep(type))
            return false;
        if (context.Types.IsImmutable(named))
            return named.TypeArguments.All(element => IsImmutable(element, seen));
        return context.Bodies.IsOurs(named) && named.BaseType?.SpecialType != SpecialType.None
            && context.Types.FieldsIn(named).All(field => field.IsReadOnly && IsImmutable(field.Type, seen));
    }

    private static bool IsChange(Finding found) => found.Effect.Category == EffectCategory.InputMutation;

    private static bool Covers(Finding found, Finding change) => found.Site == change.Site
        && (IsChange(found) || (change.Trace.IsDoubtful && found.Effect.Category == EffectCategory.UnverifiedCall));

    private static Finding AsChangeInLibrary(Finding change)
    {
        var category = change.Trace.IsDoubtful ? EffectCategory.UnreadMutation : EffectCategory.LibraryMutation;
        var trace = change.Trace.As(category, change.Effect.Name).Doubted(isDoubtful: false).ArisingAt(change.Site);
        return new Finding(change.Site, trace, change.Trace.Rest is null ? change.Path + change.Effect.Inside : change.Path);
    }
}
