using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds out whether a <c>Random</c> has a seed that repeats its values. A <c>ReplayContext</c> cannot keep such a seed.</summary>
internal sealed class RandomSeed(Compilation compilation, CancellationToken cancellation)
{
    private static readonly string[] Arbitrary =
        ["Environment.TickCount", "Environment.TickCount64", "Guid.NewGuid", "Now.Ticks", "Now.Millisecond"];

    private readonly HashSet<ISymbol> _seen = new(SymbolEqualityComparer.Default);

    public bool IsSetFor(SyntaxNode random) => Declarations.ModelOf(random, compilation) is { } model
        && random.DescendantNodesAndSelf().Any(part => IsSeeded(part, model));

    private bool IsSeeded(SyntaxNode part, SemanticModel model)
    {
        if (part is not ExpressionSyntax value || model.GetTypeInfo(value, cancellation).Type?.Name != nameof(Random))
            return false;
        if (value is BaseObjectCreationExpressionSyntax creation)
            return creation.ArgumentList?.Arguments is [var seed] && !IsArbitrary(seed);

        return model.GetSymbolInfo(value, cancellation).Symbol is { } holder and not ITypeSymbol
            && _seen.Add(holder)
            && ValuesOf(holder).Any(IsSetFor);
    }

    // new Random(Environment.TickCount) means the same as new Random().
    private static bool IsArbitrary(ArgumentSyntax seed) => seed.DescendantNodes()
        .OfType<MemberAccessExpressionSyntax>()
        .Select(static access => access.ToString())
        .Any(static text => Array.Exists(Arbitrary, end => text.EndsWith(end, StringComparison.Ordinal)));

    private IEnumerable<SyntaxNode> ValuesOf(ISymbol holder)
    {
        var declared = holder.DeclaringSyntaxReferences.Select(part => part.GetSyntax(cancellation)).ToList();
        if (declared.Count == 0)
            return [];

        var assigned = References.To(holder, compilation, cancellation)
            .Select(static found => found.Use.Parent)
            .OfType<AssignmentExpressionSyntax>()
            .Select(static assignment => assignment.Right);
        return declared.Concat(assigned).Concat(holder is IParameterSymbol parameter ? ArgumentsFor(parameter) : []);
    }

    private IEnumerable<SyntaxNode> ArgumentsFor(IParameterSymbol parameter) => References
        .To(parameter.ContainingSymbol, compilation, cancellation)
        .Select(found => found.Model.GetOperation(found.Use.Parent!, cancellation))
        .OfType<IInvocationOperation>()
        .SelectMany(static call => call.Arguments)
        .Where(argument => argument.Parameter?.Ordinal == parameter.Ordinal)
        .Select(static argument => argument.Value.Syntax);
}
