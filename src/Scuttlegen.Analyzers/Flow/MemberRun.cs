using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>The inputs of one run of the <see cref="Interpreter"/>.</summary>
/// <param name="Context">What all runs share.</param>
/// <param name="Callee">The member to run.</param>
/// <param name="Facts">What its source says.</param>
/// <param name="SummaryOf">What is known so far of a member that it uses.</param>
/// <param name="IsRecursive">Whether a member that it uses leads back to it.</param>
/// <param name="IsFinal">Whether the summary of such a member is complete.</param>
/// <param name="Budget">Limits the work.</param>
/// <param name="Cancellation">Stops the run.</param>
internal sealed record MemberRun(
    FlowContext Context, Callee Callee, MethodFacts Facts, Func<Callee, FlowSummary> SummaryOf, Func<Callee, bool> IsRecursive,
    Func<Callee, bool> IsFinal, Budget Budget, CancellationToken Cancellation)
{
    public ISymbol Member => Callee.Symbol;

    public FlowTypes Types => Context.Types;

    public Bodies Bodies => Context.Bodies;

    public ActionCollections Collections => Context.Collections;

    public Apis Apis => Context.Apis;

    public LoopUpdates Updates => Context.Updates;

    /// <summary>Whether the member is a local function, and the variable belongs to the code around it.</summary>
    public bool IsOuter(ISymbol variable) => Member is IMethodSymbol { MethodKind: MethodKind.LocalFunction } && !IsInside(variable);

    public void Note(LibraryUse use) => Context.LibraryUses.AddOrUpdate(Callee, use, (_, known) => known | use);

    /// <summary>Whether a property of another project is taken for an automatic one, without a look at its code.</summary>
    public bool IsDataElsewhere(IPropertySymbol property) => Collections.IsDataElsewhere(property)
        && !(Context.ReadsLibraries && property.GetMethod is { } getter
            && Apis.Libraries.Objects.SummaryOf(getter, null, isVirtual: false, Cancellation) is not null);

    public bool IsOwnFunction(IMethodSymbol target) => target.MethodKind == MethodKind.LocalFunction && IsInside(target);

    public bool IsOwnVariable(ISymbol variable) => SymbolEqualityComparer.Default.Equals(variable.ContainingSymbol, Member);

    private bool IsInside(ISymbol symbol) => IsOwnVariable(symbol) || (symbol.ContainingSymbol is { } outer && IsInside(outer));
}
