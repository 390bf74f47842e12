using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.State;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>
/// A use of a method or property of Scuttlegen that can hide an extension of the application. It is an instance member, or a member of
/// <c>Scuttlegen.Extensions</c> that only the global import makes visible.
/// </summary>
/// <param name="Name">The member's name, after a dot or in a property pattern.</param>
/// <param name="Member">The member that it binds to.</param>
/// <param name="Model">The model of its file.</param>
internal sealed record CapturedCall(SimpleNameSyntax Name, ISymbol Member, SemanticModel Model)
{
    private const string Imported = "Scuttlegen.Extensions";

    private static readonly HashSet<string> StoreShorthands =
    [
        "Dispatch", "DispatchAsync", "CanDispatch", "TryDispatch", "TryDispatchAsync", "Save", "SaveAsync", "SaveIfUnchanged",
        "SaveIfUnchangedAsync", "Join", "SubscribeToUpdates", "WatchAsync", "Sync", "ConfirmedState", "Presence", "Attachments",
    ];

    /// <summary>The name for a static call. That of an extension property is the name of its getter.</summary>
    public SimpleNameSyntax StaticName => Member is IPropertySymbol ? IdentifierName("get_" + Member.Name) : Name.WithoutTrivia();

    /// <summary>Whether the member belongs to the receiver's type. It then wins against every extension, and has no static form.</summary>
    public bool IsInstanceMember => !IsExtension(Member);

    /// <summary>The name with its dot and its receiver, as far as it has these.</summary>
    private ExpressionSyntax Access => Name.Parent switch
    {
        MemberAccessExpressionSyntax access when access.Name == Name => access,
        MemberBindingExpressionSyntax binding => binding,
        _ => Name,
    };

    public static CapturedCall? Of(SimpleNameSyntax name, SemanticModel model, CancellationToken cancellation)
    {
        var member = model.GetSymbolInfo(name, cancellation).Symbol;
        if (member is not (IMethodSymbol or IPropertySymbol))
            return null;
        var canHide = IsExtension(member)
            ? member.IsIn(Imported) && !IsImportedInFile(name, member, model, cancellation)
            : !member.IsStatic && Namespaces.IsOfToolkit(member);
        return canHide ? new(name, member, model) : null;
    }

    /// <summary>The type that declares a member. The members of an extension block belong to a type inside their static class.</summary>
    public static INamedTypeSymbol ClassOf(ISymbol member) =>
        member.ContainingType.IsExtension ? member.ContainingType.ContainingType : member.ContainingType;

    /// <summary>Whether a static call must pass the receiver with <c>ref</c>.</summary>
    public static bool TakesReference(ISymbol member) => member is IMethodSymbol { ReducedFrom.Parameters: [{ RefKind: RefKind.Ref }, ..] };

    /// <summary>One member of each other class that accepts the receiver and the arguments. The call would bind to one of them.</summary>
    /// <remarks>
    /// A compilation without the import could not tell that if an argument uses the import too. So each class is tried in a static call.
    /// </remarks>
    public ImmutableArray<ISymbol> FindRivals(CancellationToken cancellation)
    {
        if (FindReceiverType(cancellation) is not { } type)
            return [];

        return
        [
            .. Model.LookupSymbols(Name.SpanStart, type, Member.Name, includeReducedExtensionMethods: true)
                .Where(other => other.Kind == Member.Kind && IsExtension(other) && IsForeign(other))
                .Where(other => BindStatically(other, type, cancellation) is { } bound && MayBeMeant(bound))
                .GroupBy(static other => ClassOf(other).ToDisplayString(), StringComparer.Ordinal)
                .OrderBy(static ofClass => ofClass.Key, StringComparer.Ordinal)
                .Select(static ofClass => ofClass.First()),
        ];
    }

    /// <summary>The expression before the dot. In a pattern or after <c>?.</c>, it cannot stand alone, and this is null.</summary>
    public ExpressionSyntax? FindReceiver()
    {
        var isConditional = Access.GetFirstToken().Parent is MemberBindingExpressionSyntax or BracketedArgumentListSyntax;
        var isInPattern = Access.Ancestors().OfType<BaseExpressionColonSyntax>().Any();
        return isConditional || isInPattern ? null : (Access as MemberAccessExpressionSyntax)?.Expression;
    }

    private static bool IsExtension(ISymbol member) =>
        member is IMethodSymbol { MethodKind: MethodKind.ReducedExtension } || member.ContainingType is { IsExtension: true };

    private static bool IsImportedInFile(SyntaxNode use, ISymbol member, SemanticModel model, CancellationToken cancellation) => use
        .Ancestors()
        .SelectMany(static scope => scope.ChildNodes().OfType<UsingDirectiveSyntax>())
        .Where(static import => import.Alias is null && import.GlobalKeyword.IsKind(SyntaxKind.None))
        .Select(import => model.GetSymbolInfo(import.NamespaceOrType, cancellation).Symbol?.ToDisplayString())
        .Any(imported => imported == Imported || imported == ClassOf(member).ToDisplayString());

    private static DefaultExpressionSyntax Placeholder(ITypeSymbol type) => DefaultExpression(FullName(type));

    private static TypeSyntax FullName(ITypeSymbol type) => ParseTypeName(type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat));

    private static bool IsOfPlatform(ISymbol member) =>
        member.DeclaringSyntaxReferences.IsEmpty && Namespaces.IsPlatformAssembly(member.ContainingAssembly.Name);

    private static bool NamesToolkit(ITypeSymbol type) => type is ITypeParameterSymbol parameter
        ? parameter.ConstraintTypes.Any(Namespaces.IsOfToolkit)
        : type.WithBases().Any(Namespaces.IsOfToolkit);

    /// <summary>The members that applications write themselves: writes with the context, and the helpers of maps and stores.</summary>
    private static bool IsShorthand(ISymbol member) => member switch
    {
        IMethodSymbol method when method.Parameters.Any(ContextForms.IsContext) => CrdtTypes.IsInLibrary(member.ContainingType),
        { Name: "Keys" or "Values" or "GetValueOrDefault" or "Update" } =>
            CrdtTypes.IsInLibrary(member.ContainingType) && member.ContainingType.Name.EndsWith("Map", StringComparison.Ordinal),
        { ContainingType.Name: "Store" or "IGossipStore" or "SimulatedNetwork" } => StoreShorthands.Contains(member.Name),
        _ => false,
    };

    /// <summary>Whether our generator has written the extension, in this project or in another one.</summary>
    private static bool IsGenerated(ISymbol extension) => GeneratedCalls.IsGenerated(extension)
        || extension.GetAttributes().Concat(ClassOf(extension).GetAttributes()).Any(static mark =>
            mark is { AttributeClass.Name: "GeneratedCodeAttribute", ConstructorArguments: [{ Value: "Scuttlegen.Generators" }, _] });

    private bool IsForeign(ISymbol extension)
    {
        if (extension.IsIn(Imported) || IsGenerated(extension))
            return false;
        var isOfToolkitOrPlatform = Namespaces.IsOfToolkit(extension) || IsOfPlatform(extension);
        return !IsInstanceMember || !isOfToolkitOrPlatform;
    }

    /// <summary>
    /// Whether the author may have meant the extension. Beside most instance members, an extension of all sequences is no rival, and
    /// neither is an overload with other parameters: it usually calls the member.
    /// </summary>
    /// <param name="extension">The static form, whose first parameter is the receiver.</param>
    private bool MayBeMeant(IMethodSymbol extension)
    {
        if (!IsInstanceMember || IsShorthand(Member))
            return true;
        var ofExtension = extension.Parameters.Skip(1).Select(static parameter => parameter.Type).ToList();
        var ofMember = ((Member as IMethodSymbol)?.Parameters ?? []).Select(static parameter => parameter.Type);
        return NamesToolkit(extension.OriginalDefinition.Parameters[0].Type)
            && ofMember.Take(ofExtension.Count).SequenceEqual(ofExtension, SymbolEqualityComparer.Default);
    }

    /// <summary>The method that a static call in the class of <paramref name="rival"/> binds to, with the same arguments.</summary>
    private IMethodSymbol? BindStatically(ISymbol rival, ITypeSymbol receiverType, CancellationToken cancellation)
    {
        var receiver = Argument(FindReceiver() ?? Placeholder(receiverType));
        if (TakesReference(rival))
            receiver = receiver.WithRefKindKeyword(Token(SyntaxKind.RefKeyword));

        var method = MemberAccessExpression(SyntaxKind.SimpleMemberAccessExpression, FullName(ClassOf(rival)), StaticName);
        var call = InvocationExpression(method, ArgumentList(SeparatedList(FindArguments(cancellation).Prepend(receiver))));
        var bound = Model.GetSpeculativeSymbolInfo(Name.SpanStart, call, SpeculativeBindingOption.BindAsExpression).Symbol;
        if (Member is IPropertySymbol)
            return bound as IMethodSymbol;
        if (bound is not IMethodSymbol { IsExtensionMethod: true } extension)
            return null;

        // A delegate cannot leave out an optional parameter.
        var becomesDelegate = Access.Parent is not InvocationExpressionSyntax;
        return !becomesDelegate || extension.Parameters.Length == call.ArgumentList.Arguments.Count ? extension : null;
    }

    private ITypeSymbol? FindReceiverType(CancellationToken cancellation)
    {
        if (Access is MemberAccessExpressionSyntax access)
            return Model.GetTypeInfo(access.Expression, cancellation).Type;
        if (Access == Name)
            return Model.GetTypeInfo(Name.FirstAncestorOrSelf<RecursivePatternSyntax>()!, cancellation).ConvertedType;

        var conditional = Access.Ancestors().OfType<ConditionalAccessExpressionSyntax>().First(one => one.WhenNotNull.Contains(Access));
        var type = Model.GetTypeInfo(conditional.Expression, cancellation).Type;
        return type is INamedTypeSymbol { ConstructedFrom.SpecialType: SpecialType.System_Nullable_T } nullable
            ? nullable.TypeArguments[0]
            : type;
    }

    private IEnumerable<ArgumentSyntax> FindArguments(CancellationToken cancellation)
    {
        if (Member is IPropertySymbol)
            return [];
        if (Access.Parent is InvocationExpressionSyntax call)
            return call.ArgumentList.Arguments;

        // A method that becomes a delegate gets the delegate's parameters.
        var converted = Model.GetTypeInfo(Access, cancellation).ConvertedType as INamedTypeSymbol;
        var parameters = (converted?.DelegateInvokeMethod ?? (IMethodSymbol)Member).Parameters;
        return parameters.Select(static parameter => Argument(Placeholder(parameter.Type)));
    }
}
