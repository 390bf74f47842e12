using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>What becomes of a collection that is copied, filled and put into a member, when that member becomes immutable.</summary>
internal static class FilledCopy
{
    /// <summary>The change of a value that the member is given; <see langword="null"/> if it is no such copy.</summary>
    public static NodeEdit? EditOf(
        ExpressionSyntax value, ISymbol member, CollectionCreation creation, SemanticModel model, CancellationToken cancellation)
    {
        if (!creation.IsImmutable || KnownCollections.IsImmutable(creation.Before))
            return null;

        // new(state.Counts) { [key] = count }
        if (value is BaseObjectCreationExpressionSyntax { ArgumentList.Arguments: [var source], Initializer.Expressions: var entries }
            && SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(source.Expression, cancellation).Symbol, member)
            && entries.All(static entry => KeyOf(entry) is not null))
        {
            return NodeEdit.Of((BaseObjectCreationExpressionSyntax)value, WithEntries);
        }

        if (value is ImplicitObjectCreationExpressionSyntax created)
            return creation.FrozenNew(created, model);
        return IsFinished(value, model, cancellation) ? creation.Frozen(value, model) : null;
    }

    /// <summary>Whether the code around a value is done with changing the collection, so that a frozen copy misses nothing.</summary>
    public static bool IsFinished(ExpressionSyntax value, SemanticModel model, CancellationToken cancellation)
    {
        if (value is CollectionExpressionSyntax || model.GetOperation(value, cancellation) is not { } operation)
            return false;
        if (Locals.NamedBy(operation) is not { } variable || value.FirstAncestorOrSelf<StatementSyntax>() is ReturnStatementSyntax)
            return operation is not IFieldReferenceOperation;
        var loop = Variables.LoopsAround(operation).LastOrDefault(outer => !outer.Span.Contains(variable.Locations[0].SourceSpan));
        return !References.To(variable, model.Compilation, cancellation)
            .Where(found => found.Use != value && found.Use.SpanStart >= (loop ?? value).SpanStart)
            .Any(found => !CollectionCalls.IsRead(found.Use, found.Model, cancellation));
    }

    /// <summary>In a copy that <see cref="CollectionCalls.Copy"/> wrote, the call <c>items.ToImmutableList().Add(item)</c>.</summary>
    public static InvocationExpressionSyntax? ChangeIn(ExpressionSyntax copy, bool isStack)
    {
        var source = copy switch
        {
            CollectionExpressionSyntax { Elements: [SpreadElementSyntax spread] } => spread.Expression,
            ImplicitObjectCreationExpressionSyntax { ArgumentList.Arguments: [var first, ..], Initializer: null } => first.Expression,
            _ => null,
        };
        if (isStack)
            source = AccessOf(source) is { Name.Identifier.Text: "Reverse" } reverse ? reverse.Expression : null;
        return source is InvocationExpressionSyntax call && OriginalOf(call) is not null ? call : null;
    }

    public static ExpressionSyntax? OriginalOf(InvocationExpressionSyntax change) => AccessOf(AccessOf(change)?.Expression)
        is { } access && CollectionCalls.IsConversion(access.Name.Identifier.Text) ? access.Expression : null;

    /// <summary>That copy without its conversions: <c>items.Add(item)</c>.</summary>
    public static ExpressionSyntax Shorten(ExpressionSyntax copy, bool isStack)
    {
        var change = ChangeIn(copy, isStack)!;
        return change.ReplaceNode(AccessOf(change)!.Expression, OriginalOf(change)!).WithTriviaFrom(copy);
    }

    private static MemberAccessExpressionSyntax? AccessOf(ExpressionSyntax? call) =>
        (call as InvocationExpressionSyntax)?.Expression as MemberAccessExpressionSyntax;

    /// <summary>Whether the collection is made with a comparer that the new type would not have.</summary>
    public static bool HasOwnComparer(ExpressionSyntax value, SemanticModel model, CancellationToken cancellation)
    {
        var arguments = MakerOf(value, model, cancellation) switch
        {
            BaseObjectCreationExpressionSyntax creation => creation.ArgumentList?.Arguments ?? [],
            InvocationExpressionSyntax call => call.ArgumentList.Arguments,
            _ => [],
        };
        return arguments.Any(argument =>
            model.GetTypeInfo(argument.Expression, cancellation).ConvertedType is { Name: "IEqualityComparer" or "IComparer" }
            && model.GetSymbolInfo(argument.Expression, cancellation).Symbol is not { Name: nameof(StringComparer.Ordinal) });
    }

    /// <summary>The expression that made the collection: for a local that begins with a new one, its initializer.</summary>
    public static ExpressionSyntax MakerOf(ExpressionSyntax value, SemanticModel model, CancellationToken cancellation) =>
        model.GetSymbolInfo(value, cancellation).Symbol is ILocalSymbol { DeclaringSyntaxReferences: [var reference] }
        && reference.GetSyntax(cancellation) is VariableDeclaratorSyntax { Initializer.Value: var first }
        && (first is BaseObjectCreationExpressionSyntax or CollectionExpressionSyntax
            || model.GetSymbolInfo(first, cancellation).Symbol
                is IMethodSymbol { Name: "ToList" or "ToArray" or "ToDictionary" or "ToHashSet" })
            ? first
            : value;

    private static ExpressionSyntax? KeyOf(ExpressionSyntax entry) =>
        entry is AssignmentExpressionSyntax
        {
            Left: ImplicitElementAccessSyntax { ArgumentList.Arguments: [var key] }, Right: not InitializerExpressionSyntax,
        }
            ? key.Expression
            : null;

    private static ExpressionSyntax WithEntries(BaseObjectCreationExpressionSyntax copy) => copy.Initializer!.Expressions
        .Aggregate(
            copy.ArgumentList!.Arguments[0].Expression.Operand(),
            static (map, entry) => map.Call("SetItem", KeyOf(entry)!, ((AssignmentExpressionSyntax)entry).Right.WithoutTrivia()))
        .WithTriviaFrom(copy);
}
