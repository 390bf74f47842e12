using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// All values that the compilation ever gives to a member, or to a constructor's parameter. Only what objects make of themselves, as a
/// state does in its reducers, is known in this way: an action is made by whoever dispatches it, perhaps in another project.
/// </summary>
internal static class MemberValues
{
    private static readonly ConditionalWeakTable<ISymbol, StrongBox<ImmutableArray<IOperation>?>> Known = new();
    private static readonly ConditionalWeakTable<SyntaxTree, StrongBox<ImmutableArray<SyntaxNode>>> Creations = new();

    /// <summary>What the field or property is given. What builds on the old value, as <c>Count++</c> does, is the whole assignment.
    /// <see langword="null"/> where not all is seen.</summary>
    public static ImmutableArray<IOperation>? Of(ISymbol member, Compilation compilation) =>
        Known.GetValue(member.OriginalDefinition, key => new(Find(key, Bodies.For(compilation), compilation))).Value;

    /// <summary>What calls give for the parameter of a constructor; <see langword="null"/> where one cannot be read.</summary>
    public static ImmutableArray<IOperation>? GivenTo(IParameterSymbol parameter, Compilation compilation) =>
        Known.GetValue(parameter.OriginalDefinition, key => new(FindArguments((IParameterSymbol)key, Bodies.For(compilation), compilation)))
            .Value;

    private static ImmutableArray<IOperation>? Find(ISymbol member, Bodies bodies, Compilation compilation)
    {
        if (member.IsStatic || !bodies.HasSource(member) || member is not (IFieldSymbol { IsConst: false } or IPropertySymbol)
            || (member is IPropertySymbol property && (property.IsVirtual || property.IsOverride || !AutoProperties.HasNoBodies(property))))
            return null;
        var values = ImmutableArray.CreateBuilder<IOperation>();
        var isFolded = false;
        foreach (var syntax in member.DeclaringSyntaxReferences.Select(static reference => reference.GetSyntax()))
        {
            if (syntax is ParameterSyntax declared && PositionalParameter(member) is { } parameter)
            {
                var first = declared.Default is { Value: var written } ? bodies.ModelOf(syntax.SyntaxTree).GetOperation(written) : null;
                // Where nobody here makes the object, what it begins with is known only from a default.
                if (GivenTo(parameter, compilation) is not { } given || (given.IsEmpty && first is null))
                    return null;
                values.AddRange(given.IsEmpty ? [first!] : given);
                isFolded |= given.Any(value => IsFold(value.Syntax, member.ContainingType, bodies));
            }
            else if (InitializerOf(syntax) is { } initializer && bodies.ModelOf(syntax.SyntaxTree).GetOperation(initializer) is { } value)
            {
                values.Add(value);
            }
        }

        var names = compilation.SyntaxTrees.SelectMany(tree => Statics.NamesIn(tree, member.Name));
        if (ProjectSearch.Limit(names.Where(Statics.IsAssignedAt)) is not { } assigned)
            return null;
        foreach (var name in assigned)
        {
            var whole = Statics.WholeOf(name);
            if (whole.Parent is not { } use || !IsNamed(name, member, bodies))
                continue;
            switch (bodies.ModelOf(name.SyntaxTree).GetOperation(use))
            {
                case ISimpleAssignmentOperation assignment:
                    values.Add(assignment.Value);
                    break;
                case ICompoundAssignmentOperation or IIncrementOrDecrementOperation or ICoalesceAssignmentOperation:
                    values.Add(bodies.ModelOf(name.SyntaxTree).GetOperation(use)!);
                    isFolded = true;
                    break;
                default:
                    if (ItemFor(whole, use) is not { } item || bodies.ModelOf(name.SyntaxTree).GetOperation(item) is not { } value)
                        return null;
                    values.Add(value);
                    break;
            }

            isFolded |= IsFold(name, member.ContainingType, bodies);
        }

        // What a constructor is given, an object may have given to the next one.
        isFolded = isFolded || values.Select(MemberUse.Strip).OfType<IParameterReferenceOperation>().Any(passed =>
            GivenTo(passed.Parameter, compilation) is { } given
                && given.Any(value => IsFold(value.Syntax, member.ContainingType, bodies)));
        return isFolded ? values.ToImmutable() : null;
    }

    private static IParameterSymbol? PositionalParameter(ISymbol member) => member.ContainingType.InstanceConstructors
        .SelectMany(static constructor => constructor.Parameters)
        .FirstOrDefault(parameter => parameter.DeclaringSyntaxReferences is [var own, ..]
            && member.DeclaringSyntaxReferences is [var mine, ..] && own.GetSyntax() == mine.GetSyntax());

    private static ExpressionSyntax? InitializerOf(SyntaxNode declaration) => declaration switch
    {
        PropertyDeclarationSyntax { Initializer.Value: var value } => value,
        VariableDeclaratorSyntax { Initializer.Value: var value } => value,
        _ => null,
    };

    private static bool IsNamed(SyntaxNode name, ISymbol member, Bodies bodies) =>
        SymbolEqualityComparer.Default.Equals(bodies.ModelOf(name.SyntaxTree).GetSymbolInfo(name).Symbol?.OriginalDefinition, member);

    /// <summary>Of <c>(Id, Count) = (id, count)</c>, what the member is given.</summary>
    private static ExpressionSyntax? ItemFor(ExpressionSyntax whole, SyntaxNode use) =>
        use is ArgumentSyntax { Parent: TupleExpressionSyntax targets }
            && targets.Parent is AssignmentExpressionSyntax { Right: TupleExpressionSyntax items }
            && targets.Arguments.IndexOf(argument => argument.Expression == whole) is var index and >= 0 && index < items.Arguments.Count
            ? items.Arguments[index].Expression : null;

    /// <summary>Whether an object makes the next of its kind there, or changes itself: in a <c>with</c>, in a method that takes one and
    /// returns one, or in one of its own.</summary>
    private static bool IsFold(SyntaxNode place, INamedTypeSymbol type, Bodies bodies)
    {
        if (place.Parent is AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax initializer }
            && initializer.IsKind(SyntaxKind.WithInitializerExpression))
            return true;
        for (var around = bodies.ModelOf(place.SyntaxTree).GetEnclosingSymbol(place.SpanStart); around is IMethodSymbol method;
            around = around.ContainingSymbol)
        {
            if (method is { MethodKind: MethodKind.Ordinary, IsStatic: false } && Is(method.ContainingType))
                return true;
            if (Is(method.ReturnType) && method.Parameters.Any(parameter => Is(parameter.Type)))
                return true;
        }

        return false;

        bool Is(ITypeSymbol other) => SymbolEqualityComparer.Default.Equals(other.OriginalDefinition, type.OriginalDefinition);
    }

    private static ImmutableArray<IOperation>? FindArguments(IParameterSymbol parameter, Bodies bodies, Compilation compilation)
    {
        if (parameter is not { RefKind: RefKind.None, ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } constructor })
            return null;
        var values = ImmutableArray.CreateBuilder<IOperation>();
        var creations = compilation.SyntaxTrees.SelectMany(static tree => CreationsIn(tree));
        if (ProjectSearch.Limit(creations.Where(creation => MayCall(creation, constructor))) is not { } calls)
            return null;
        foreach (var creation in calls)
        {
            var (called, arguments) = bodies.ModelOf(creation.SyntaxTree).GetOperation(creation) switch
            {
                IObjectCreationOperation made => (made.Constructor, made.Arguments),
                IInvocationOperation chained => (chained.TargetMethod, chained.Arguments),
                _ => (null, []),
            };
            if (!SymbolEqualityComparer.Default.Equals(called?.OriginalDefinition, constructor))
                continue;
            if (arguments.FirstOrDefault(argument => argument.Parameter?.Ordinal == parameter.Ordinal) is not { Value: var value })
                return null;
            values.Add(value);
        }

        return values.ToImmutable();
    }

    /// <summary>Every place in a tree that names a constructor.</summary>
    public static ImmutableArray<SyntaxNode> CreationsIn(SyntaxTree tree) => Creations.GetValue(tree, static key => new(
        [.. key.GetRoot().DescendantNodes().Where(static node =>
            node is BaseObjectCreationExpressionSyntax or ConstructorInitializerSyntax or PrimaryConstructorBaseTypeSyntax)])).Value;

    // To bind a place takes long, so the number of arguments and the name are looked at first.
    public static bool MayCall(SyntaxNode creation, IMethodSymbol constructor)
    {
        var (type, arguments) = creation switch
        {
            ObjectCreationExpressionSyntax made => (made.Type, made.ArgumentList),
            ImplicitObjectCreationExpressionSyntax made => (null, made.ArgumentList),
            PrimaryConstructorBaseTypeSyntax chained => (chained.Type, chained.ArgumentList),
            ConstructorInitializerSyntax chained => (null, chained.ArgumentList),
            _ => default((TypeSyntax?, ArgumentListSyntax?)),
        };
        var name = (type as QualifiedNameSyntax)?.Right ?? type as SimpleNameSyntax;
        return (arguments?.Arguments.Count ?? 0) <= constructor.Parameters.Length
            && (name is null || name.Identifier.ValueText == constructor.ContainingType.Name);
    }
}
