using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>The types whose initialization runs some code.</summary>
/// <param name="Types">The types.</param>
/// <param name="IsOpen">Whether another project could run the code at other times.</param>
internal sealed record Initialization(List<INamedTypeSymbol> Types, bool IsOpen)
{
    /// <summary>Whether only the type that declares the static runs the code. No other code sees the static before that is over.</summary>
    public bool IsOwnerOf(ISymbol member) =>
        Types.TrueForAll(type => SymbolEqualityComparer.Default.Equals(type, member.ContainingType.OriginalDefinition));
}

/// <summary>
/// Finds code that runs only while types are initialized: static initializers and constructors, and the methods and instance constructors
/// that nothing else calls. Such code runs once in a process, and never again in a replay.
/// </summary>
internal sealed class TypeInitializers(Compilation compilation, Bodies bodies, Dispatch dispatch)
{
    private readonly ConcurrentDictionary<ISymbol, Initialization?> _known = new(SymbolEqualityComparer.Default);

    /// <summary>The initialization that runs the code; <see langword="null"/> if this project may also run it at other times.</summary>
    public Initialization? Of(SyntaxNode code) => RunnerOf(code) is { } runner ? _known.GetOrAdd(runner, Find) : null;

    /// <summary>Whether all objects of a class are created by initializers, like the values of an enumeration.</summary>
    public bool CreateAllOf(ITypeSymbol? type) =>
        type is INamedTypeSymbol { TypeKind: TypeKind.Class, IsRecord: false, Arity: 0 } named && bodies.IsOurs(named) && !IsOpen(named)
        && _known.GetOrAdd(named, Find) is { IsOpen: false };

    private Initialization? Find(ISymbol start)
    {
        var (types, isOpen) = (new List<INamedTypeSymbol>(), false);
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default) { start };
        for (var pending = new Stack<ISymbol>([start]); pending.Count > 0;)
        {
            var runner = pending.Pop();
            if (runner is IFieldSymbol or IPropertySymbol or IMethodSymbol { MethodKind: MethodKind.StaticConstructor })
            {
                types.Add(runner.ContainingType);
                continue;
            }

            var isUsed = false;
            foreach (var use in runner is INamedTypeSymbol type ? CreationsOf(type) : CallsOf((IMethodSymbol)runner))
            {
                if (use is null || RunnerOf(use) is not { } caller)
                    return null;
                isUsed = true;
                if (seen.Add(caller))
                    pending.Push(caller);
            }

            // Code without a visible caller is called by the runtime or by another project.
            if (!isUsed)
                return null;
            isOpen |= runner is INamedTypeSymbol created ? IsOpen(created) : Statics.IsPublic(runner);
        }

        return types.Count == 0 ? null : new Initialization(types, isOpen);
    }

    /// <summary>
    /// The method, static constructor or initialized static that holds the code. Code that constructs objects belongs to their type.
    /// Lambdas and accessors have no runner: they may run at any time.
    /// </summary>
    private ISymbol? RunnerOf(SyntaxNode code)
    {
        var holder = code.FirstAncestorOrSelf<SyntaxNode>(static node => node is MemberDeclarationSyntax
            or AnonymousFunctionExpressionSyntax
            or LocalFunctionStatementSyntax or QueryExpressionSyntax or VariableDeclaratorSyntax { Parent.Parent: FieldDeclarationSyntax });
        if (holder is not (MethodDeclarationSyntax or ConstructorDeclarationSyntax or TypeDeclarationSyntax or VariableDeclaratorSyntax)
            && (holder as PropertyDeclarationSyntax)?.Initializer?.Contains(code) != true)
            return null;
        var symbol = bodies.ModelOf(code.SyntaxTree).GetDeclaredSymbol(holder!);
        return holder is MethodDeclarationSyntax or TypeDeclarationSyntax || symbol is { IsStatic: true } ? symbol : symbol?.ContainingType;
    }

    private bool IsOpen(INamedTypeSymbol type) => type.IsAbstract
        ? dispatch.TypesBelow(type).Any(below => !below.IsAbstract && IsOpen(below))
        : type.InstanceConstructors.Any(Statics.IsPublic);

    /// <summary>The calls of a method. A <see langword="null"/> stands for calls that cannot be seen, or that run the body later.</summary>
    private IEnumerable<SyntaxNode?> CallsOf(IMethodSymbol method) =>
        method is not ({ IsStatic: true } or { DeclaredAccessibility: Accessibility.Private }) || method.IsAsync || method.IsExtensionMethod
        || !method.GetAttributes().IsEmpty || FlowTypes.IsLazySequence(method.ReturnType)
        || method.ContainingType.AllInterfaces.Any(slot => !slot.GetMembers(method.Name).IsEmpty)
            ? [null]
            : UsesOf(method, TreesThatSee(method)
                .SelectMany(tree =>
                    method.Arity == 0 ? Statics.NamesIn(tree, method.Name) : tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>())
                .Where(name => name.Identifier.ValueText == method.Name))
                .Select(static name =>
                (name?.Parent as MemberAccessExpressionSyntax ?? name)?.Parent as InvocationExpressionSyntax);

    /// <summary>The places that create objects of a type or of its subtypes. Generic code and <c>with</c> name no constructor.</summary>
    private IEnumerable<SyntaxNode?> CreationsOf(INamedTypeSymbol type) => dispatch.TypesBelow(type)
        .Where(static below => !below.IsAbstract)
        .SelectMany(static below => below.InstanceConstructors)
        .Where(static constructor => !constructor.IsImplicitlyDeclared
            || constructor.ContainingType is { IsValueType: false, IsRecord: false })
        .SelectMany(constructor => Bodies.IsCopyConstructor(constructor)
            || (constructor.Parameters.IsEmpty && Statics.IsPublic(constructor))
            ? [null]
            : UsesOf(constructor, TreesThatSee(constructor).SelectMany(static tree => MemberValues.CreationsIn(tree)).Where(creation =>
                creation is BaseObjectCreationExpressionSyntax && MemberValues.MayCall(creation, constructor))));

    private IEnumerable<SyntaxNode?> UsesOf(ISymbol member, IEnumerable<SyntaxNode> places) =>
        ProjectSearch.Limit(places)?.Where(place => Names(place, member)).Cast<SyntaxNode?>() ?? [null];

    private IEnumerable<SyntaxTree> TreesThatSee(ISymbol member) => member.DeclaredAccessibility == Accessibility.Private
        ? member.ContainingType.DeclaringSyntaxReferences.Select(static reference => reference.SyntaxTree).Distinct()
        : compilation.SyntaxTrees;

    private bool Names(SyntaxNode use, ISymbol member) =>
        SymbolEqualityComparer.Default.Equals(bodies.ModelOf(use.SyntaxTree).GetSymbolInfo(use).Symbol?.OriginalDefinition, member);
}
