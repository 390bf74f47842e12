using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Whether a static member, or a member of what one holds, is ever written to in this compilation.</summary>
internal sealed class Statics(Compilation compilation, Bodies bodies, Apis apis, Dispatch dispatch)
{
    // By tree, not by compilation: an edit of one file leaves the others' names as they were.
    private static readonly ConditionalWeakTable<SyntaxTree, ILookup<string, IdentifierNameSyntax>> Names = new();

    private readonly ConcurrentDictionary<ISymbol, bool> _assigned = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, bool> _changed = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, ITypeSymbol?> _seenAs = new(SymbolEqualityComparer.Default);

    public TypeInitializers Initializers { get; } = new(compilation, bodies, dispatch);

    /// <summary>Whether a field or property can be assigned after its object or type is initialized.</summary>
    public static bool IsSettable(ISymbol member) =>
        member is IFieldSymbol { IsReadOnly: false, IsConst: false } or IPropertySymbol { SetMethod.IsInitOnly: false };

    /// <summary>Whether code outside this project can use the member. A configuration binder can, even if the type is internal.</summary>
    public static bool IsPublic(ISymbol member) =>
        member.DeclaredAccessibility is Accessibility.Public or Accessibility.Protected or Accessibility.ProtectedOrInternal
        && member.ContainingType is not { DeclaredAccessibility: Accessibility.Private };

    /// <summary>Whether code outside this project can set a field or property, or change the collection in it.</summary>
    public static bool IsOpenToOthers(ISymbol member) => IsSettableFromOutside(member)
        || (IsPublic(member) && IsMutableCollection(FlowTypes.TypeOf(member))
            && (member is IFieldSymbol || (member is IPropertySymbol property && AutoProperties.HasNoBodies(property))));

    public static bool IsMutableCollection(ITypeSymbol? type) => FlowTypes.IsSequence(type) && MutableTypes.IsMutable(type!);

    /// <summary>
    /// The type as which code outside this project gets the object of a static: from the static itself, or from a public member that
    /// returns it. <see langword="null"/> if it cannot get the object.
    /// </summary>
    public ITypeSymbol? TypeSeenByOthers(ISymbol member, CancellationToken cancellation) => IsPublic(member)
        ? FlowTypes.TypeOf(member)
        : _seenAs.GetOrAdd(member.OriginalDefinition, key => UsesOf(key, static name => ReturnOf(name) is not null, cancellation)
            .Select(use => bodies.ModelOf(use.SyntaxTree).GetEnclosingSymbol(use.SpanStart, cancellation))
            .OfType<IMethodSymbol>().FirstOrDefault(IsPublic)?.ReturnType);

    // return _instance; => _instance ??= new(); => _lazy.Value
    private static SyntaxNode? ReturnOf(IdentifierNameSyntax name) => WholeOf(name).Ancestors().FirstOrDefault(static node => node
        is not (ParenthesizedExpressionSyntax or MemberAccessExpressionSyntax { Name.Identifier.ValueText: nameof(Lazy<int>.Value) }
        or { RawKind: (int)SyntaxKind.CoalesceExpression or (int)SyntaxKind.CoalesceAssignmentExpression })) is var user
        && user is ReturnStatementSyntax or ArrowExpressionClauseSyntax ? user : null;

    /// <summary>Whether anything but its initializer may assign a static, even while its type is initialized.</summary>
    public bool IsEverAssigned(ISymbol member, CancellationToken cancellation) => IsSettableFromOutside(member)
        || UsesOf(member.OriginalDefinition, IsAssignedAt, cancellation,
            IsSettable(member) ? SetterOf(member) : Accessibility.Private).Any();

    /// <summary>
    /// Whether it may be assigned anywhere but in its initialiser and its type's constructors: here, or by others who can see and set it.
    /// </summary>
    public bool MayBeAssigned(ISymbol member, CancellationToken cancellation) =>
        (member.IsStatic && IsSettableFromOutside(member)) || IsAssigned(member, cancellation);

    /// <summary>Whether this compilation assigns it anywhere but in its initialiser and its type's constructors.</summary>
    public bool IsAssigned(ISymbol member, CancellationToken cancellation)
    {
        var definition = member.OriginalDefinition;
        return _assigned.TryGetValue(definition, out var known) ? known
            : _assigned.GetOrAdd(definition,
                UsesOf(definition, name => IsAssignment(name, definition), cancellation, SetterOf(definition))
                    .Any(use => !IsInitializing(use, definition)));
    }

    /// <summary>Whether the code runs only while the type that declares a static is initialized.</summary>
    private bool IsInitializing(SyntaxNode code, ISymbol member) =>
        member.IsStatic && Initializers.Of(code) is { IsOpen: false } initialization && initialization.IsOwnerOf(member);

    /// <summary>Whether a method assigns it to the very object that the method is called on, after that object was constructed.</summary>
    public bool IsAssignedByItself(ISymbol member, CancellationToken cancellation)
    {
        var definition = member.OriginalDefinition;
        return UsesOf(definition, IsOfItself, cancellation, SetterOf(definition)).Any(use => !RunsOnlyInConstructors(use, cancellation));

        bool IsOfItself(IdentifierNameSyntax name) => IsAssignment(name, definition) && IsOnThis(name);
    }

    private static bool IsOnThis(IdentifierNameSyntax name) =>
        WholeOf(name) is IdentifierNameSyntax or MemberAccessExpressionSyntax { Expression: InstanceExpressionSyntax };

    /// <summary>Whether the code is in a method that others cannot call, and that only constructors call on their new object.</summary>
    private bool RunsOnlyInConstructors(SyntaxNode code, CancellationToken cancellation) =>
        FunctionAround(code) is MethodDeclarationSyntax declaration
        && bodies.ModelOf(code.SyntaxTree).GetDeclaredSymbol(declaration, cancellation) is
        {
            DeclaredAccessibility: Accessibility.Private or Accessibility.Protected,
            IsOverride: false,
            ExplicitInterfaceImplementations.IsEmpty: true,
        } method
        && UsesOf(method, static _ => true, cancellation).ToList() is { Count: > 0 } calls
        && calls.TrueForAll(static call => IsOnThis(call) && WholeOf(call).Parent is InvocationExpressionSyntax
            && FunctionAround(call) is ConstructorDeclarationSyntax);

    private static SyntaxNode? FunctionAround(SyntaxNode code) => code.FirstAncestorOrSelf<SyntaxNode>(static node =>
        node is MemberDeclarationSyntax or AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax);

    /// <summary>
    /// Whether it is set at most once in a process: whatever assigns it is <c>Interlocked.CompareExchange(ref it, value, null)</c>. Until then it is <see langword="null"/>.
    /// </summary>
    public bool IsSetOnce(ISymbol member, CancellationToken cancellation)
    {
        var definition = member.OriginalDefinition;
        return definition is IFieldSymbol { Type.IsReferenceType: true } && !IsSettableFromOutside(definition)
            && UsesOf(definition, name => IsAssignment(name, definition), cancellation).All(use => IsFirstExchange(WholeOf(use), cancellation));
    }

    private bool IsFirstExchange(ExpressionSyntax whole, CancellationToken cancellation) =>
        whole.Parent is ArgumentSyntax { Parent: ArgumentListSyntax { Arguments: [{ NameColon: null } place, { NameColon: null }, { NameColon: null, Expression.RawKind: (int)SyntaxKind.NullLiteralExpression }], Parent: InvocationExpressionSyntax call } } argument && place == argument
        && bodies.ModelOf(call.SyntaxTree).GetSymbolInfo(call, cancellation).Symbol is IMethodSymbol { Name: "CompareExchange", ContainingType: { Name: "Interlocked", ContainingNamespace.Name: "Threading" } };

    /// <summary>Whether what it holds is changed anywhere: elements, members, by a method that changes it.</summary>
    public bool IsChangedInside(ISymbol member, CancellationToken cancellation)
    {
        var definition = member.OriginalDefinition;
        return _changed.TryGetValue(definition, out var known) ? known : _changed.GetOrAdd(
            definition, UsesOf(definition, MayChange, cancellation)
            .Any(use => IsChange(use, cancellation) && !IsInitializing(use, definition)));
    }

    /// <summary>Whether nobody but its type gets to the object that a private field holds: it is looked at there, and never handed
    /// on.</summary>
    public bool IsKeptInside(ISymbol member, CancellationToken cancellation) =>
        member is IFieldSymbol { DeclaredAccessibility: Accessibility.Private, IsImplicitlyDeclared: false } field
        && UsesOf(field.OriginalDefinition, static _ => true, cancellation).All(use => IsLookedAt(WholeOf(use), cancellation));

    private bool IsLookedAt(ExpressionSyntax whole, CancellationToken cancellation) => whole.Parent switch
    {
        AssignmentExpressionSyntax assignment => assignment.Left == whole,
        ElementAccessExpressionSyntax element => element.Expression == whole,
        ForEachStatementSyntax loop => loop.Expression == whole,
        MemberAccessExpressionSyntax access => OnlyLooks(access, cancellation),
        ConditionalAccessExpressionSyntax access when access.Expression == whole =>
            access.WhenNotNull.DescendantNodesAndSelf().First(static part => part is MemberBindingExpressionSyntax
                or ElementBindingExpressionSyntax) is not MemberBindingExpressionSyntax asked || OnlyLooks(asked, cancellation),
        BinaryExpressionSyntax comparison => comparison.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression,
        IsPatternExpressionSyntax test => !test.Pattern.DescendantNodes().OfType<VariableDesignationSyntax>().Any(),
        ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax creation } =>
            IsCopying(bodies.ModelOf(creation.SyntaxTree).GetTypeInfo(creation, cancellation).Type),
        _ => false,
    };

    private bool OnlyLooks(ExpressionSyntax access, CancellationToken cancellation) =>
        bodies.ModelOf(access.SyntaxTree).GetSymbolInfo(access, cancellation).Symbol is { } asked
        && !bodies.HasSource(asked) && !HandsOn(asked);

    // new List<T>(items), new Dictionary<TKey, TValue>(map)
    private static bool IsCopying(ITypeSymbol? made) =>
        made is INamedTypeSymbol { IsGenericType: true } && made.IsIn("System.Collections.Generic");

    // AsEnumerable, and Cast to what it is, return the object itself.
    private bool HandsOn(ISymbol asked) => asked.Name.StartsWith("As", StringComparison.Ordinal) || asked.Name is "Cast"
        || (apis.FlowOf(((asked as IMethodSymbol)?.ReducedFrom ?? asked).OriginalDefinition)?.Kinds & ApiFlows.View) is > 0;

    /// <summary>Where a tree's source has the name.</summary>
    public static IEnumerable<IdentifierNameSyntax> NamesIn(SyntaxTree tree, string name) => Names.GetValue(tree, static key =>
        key.GetRoot().DescendantNodes().OfType<IdentifierNameSyntax>().ToLookup(static one => one.Identifier.ValueText))[name];

    private static Accessibility SetterOf(ISymbol member) =>
        member is IPropertySymbol { SetMethod.DeclaredAccessibility: var setter } ? setter : member.DeclaredAccessibility;

    private static bool IsSettableFromOutside(ISymbol member) =>
        IsSettable(member) && IsPublic((member as IPropertySymbol)?.SetMethod ?? member);

    /// <summary>Where the member is named in a place that counts. What a name stands for is asked last: it binds the body around it, and
    /// half of a program may have a member called <c>Empty</c> or <c>Default</c>.</summary>
    /// <param name="member">The member.</param>
    /// <param name="counts">Which places count.</param>
    /// <param name="cancellation">Stops it.</param>
    /// <param name="from">From where it can be used in that way, if not from wherever it can be seen.</param>
    private IEnumerable<IdentifierNameSyntax> UsesOf(
        ISymbol member, Func<IdentifierNameSyntax, bool> counts, CancellationToken cancellation, Accessibility? from = null)
    {
        var trees = (from ?? member.DeclaredAccessibility) == Accessibility.Private
            ? member.ContainingType.DeclaringSyntaxReferences.Select(static reference => reference.SyntaxTree).Distinct()
            : compilation.SyntaxTrees;
        var names = trees.SelectMany(tree => NamesIn(tree, member.Name)).Where(counts);
        return ProjectSearch.Limit(names)?.Where(IsMember) ?? names;

        bool IsMember(IdentifierNameSyntax name) => SymbolEqualityComparer.Default.Equals(
            bodies.ModelOf(name.SyntaxTree).GetSymbolInfo(name, cancellation).Symbol?.OriginalDefinition, member);
    }

    /// <summary>The whole expression that names the member: <c>Registry.Table</c> for <c>Table</c>.</summary>
    public static ExpressionSyntax WholeOf(ExpressionSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access when access.Name == name => WholeOf(access),
        MemberBindingExpressionSyntax or ParenthesizedExpressionSyntax
            or PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } =>
                WholeOf((ExpressionSyntax)name.Parent),
        _ => name,
    };

    private static bool IsAssignment(IdentifierNameSyntax name, ISymbol member)
    {
        var whole = WholeOf(name);
        if (!IsWritten(whole))
            return false;
        // Object initialisers and constructors make a new object; a static constructor, the static itself.
        if (!member.IsStatic && whole.Parent is AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax })
            return false;
        var constructor = whole.FirstAncestorOrSelf<ConstructorDeclarationSyntax>();
        return constructor is null || constructor.Modifiers.Any(SyntaxKind.StaticKeyword) != member.IsStatic;
    }

    /// <summary>Whether the name stands where a value is assigned.</summary>
    public static bool IsAssignedAt(IdentifierNameSyntax name) => IsWritten(WholeOf(name));

    private static bool IsWritten(ExpressionSyntax whole) => whole.Parent switch
    {
        AssignmentExpressionSyntax assignment => assignment.Left == whole,
        RefExpressionSyntax => true,
        PostfixUnaryExpressionSyntax postfix => postfix.Kind() is SyntaxKind.PostIncrementExpression or SyntaxKind.PostDecrementExpression,
        PrefixUnaryExpressionSyntax prefix => prefix.Kind() is SyntaxKind.PreIncrementExpression or SyntaxKind.PreDecrementExpression or SyntaxKind.AddressOfExpression,
        ArgumentSyntax argument => argument.RefKindKeyword.Kind() is SyntaxKind.RefKeyword or SyntaxKind.OutKeyword || (argument.Parent is TupleExpressionSyntax { Parent: AssignmentExpressionSyntax deconstruction } tuple && deconstruction.Left == tuple),
        _ => false,
    };

    /// <summary>
    /// Whether the source around the name could change what the member holds: something of it is written, called, or given away first.
    /// </summary>
    private static bool MayChange(IdentifierNameSyntax name)
    {
        var named = WholeOf(name);
        var whole = named;
        while (true)
        {
            switch (whole.Parent)
            {
                case ElementAccessExpressionSyntax element when element.Expression == whole:
                    whole = element;
                    break;
                case MemberAccessExpressionSyntax access when access.Expression == whole:
                    whole = access;
                    break;
                case InvocationExpressionSyntax call:
                    return call.Expression == whole && whole != named;
                case ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax }:
                    return true;
                default:
                    return IsWritten(whole);
            }
        }
    }

    private bool IsChange(IdentifierNameSyntax name, CancellationToken cancellation)
    {
        if (name.FirstAncestorOrSelf<ConstructorDeclarationSyntax>()?.Modifiers.Any(SyntaxKind.StaticKeyword) == true)
            return false;
        var whole = WholeOf(name);
        // Through elements and members, to what is done with them in the end.
        while (true)
        {
            switch (whole.Parent)
            {
                case ElementAccessExpressionSyntax element when element.Expression == whole:
                    if (IsWritten(element))
                        return true;
                    whole = element;
                    break;
                case MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } access when access.Expression == whole:
                    return bodies.ModelOf(call.SyntaxTree).GetSymbolInfo(call, cancellation).Symbol is IMethodSymbol method && Changes(method, cancellation);
                case MemberAccessExpressionSyntax access when access.Expression == whole:
                    if (IsWritten(access))
                        return true;
                    whole = access;
                    break;
                case ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } argument:
                    return bodies.ModelOf(call.SyntaxTree).GetSymbolInfo(call, cancellation).Symbol is IMethodSymbol { IsStatic: true } taking && !bodies.HasSource(taking)
                        && apis.FlowOf(taking) is { } flow && (flow.Kinds & ApiFlows.Mutates) != 0
                        && (flow.Mutated.IsEmpty ? [0] : flow.Mutated).Contains(call.ArgumentList.Arguments.IndexOf(argument));
                default:
                    return false;
            }
        }
    }

    private bool Changes(IMethodSymbol method, CancellationToken cancellation)
    {
        if (bodies.HasSource(method))
            return method.DeclaringSyntaxReferences.Any(reference => reference.GetSyntax(cancellation).DescendantNodes().OfType<ExpressionSyntax>().Any(expression => IsWrittenMember(expression, cancellation)));
        var kinds = apis.FlowOf((method.ReducedFrom ?? method).OriginalDefinition)?.Kinds ?? ApiFlows.None;
        return (kinds & ApiFlows.Mutates) != 0 || (method is { ReturnsVoid: true, IsStatic: false } && (kinds & ApiFlows.Reads) == 0 && method.Name is not ("CopyTo" or "ForEach" or "Dispose"));
    }

    /// <summary>
    /// Whether a method writes to its own object there. It does not if it writes to its variables or parameters, to what these hold, or to
    /// an object that it makes.
    /// </summary>
    private bool IsWrittenMember(ExpressionSyntax expression, CancellationToken cancellation)
    {
        if (expression is not (IdentifierNameSyntax or MemberAccessExpressionSyntax) || !IsWritten(expression)
            || expression.Parent is AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax })
            return false;
        var owner = expression;
        while (owner is MemberAccessExpressionSyntax access)
            owner = access.Expression;
        return owner is not IdentifierNameSyntax || bodies.ModelOf(owner.SyntaxTree).GetSymbolInfo(owner, cancellation).Symbol switch
        {
            ILocalSymbol local => local.IsRef,
            // An object keeps the parameters of its primary constructor.
            IParameterSymbol { ContainingSymbol: IMethodSymbol declaring } => Bodies.IsPrimaryConstructor(declaring),
            _ => true,
        };
    }
}
