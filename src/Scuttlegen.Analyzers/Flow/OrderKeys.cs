using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Whether an ordering tells any two elements apart that are not the same.</summary>
internal static class OrderKeys
{
    /// <summary>Whether the method puts a sequence in order where it is.</summary>
    public static bool IsSort(IMethodSymbol method) =>
        method.Name is "Sort" && method.ContainingType is { Name: "List" or "Array" or "MemoryExtensions" or "Builder" or "ArrayList" or "ImmutableList" or "ImmutableArray" };

    /// <summary>Whether the method returns a sequence in an order of its own.</summary>
    public static bool IsOrdering(IMethodSymbol method) => method.Name is "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "Order" or "OrderDescending";

    /// <param name="method">The method that orders.</param>
    /// <param name="argumentOf">Its arguments.</param>
    /// <param name="element">What is ordered.</param>
    /// <param name="initializerOf">What a static was made of.</param>
    public static bool IsTotal(IMethodSymbol method, Func<int, IOperation?> argumentOf, ITypeSymbol? element, Func<ISymbol, IOperation?> initializerOf)
    {
        // Keys and items are sorted together: of two equal keys, either item may come first.
        if (IsSort(method) && method.Parameters.Length >= 2 && method.Parameters[0].Type is IArrayTypeSymbol && method.Parameters[1].Type is IArrayTypeSymbol)
            return false;
        IAnonymousFunctionOperation? keys = null;
        IOperation? comparer = null;
        for (var index = 0; index < method.Parameters.Length; index++)
        {
            if (argumentOf(index) is not { } argument)
                continue;
            var stripped = MemberUse.Strip(argument);
            // A comparison that is kept in a static.
            if (stripped is IMemberReferenceOperation { Instance: null, Type.TypeKind: TypeKind.Delegate, Member: var kept } && initializerOf(kept) is { } made)
                stripped = MemberUse.Strip(made);
            if (stripped is IDelegateCreationOperation { Target: IAnonymousFunctionOperation lambda })
                keys = lambda;
            else if (stripped is IDelegateCreationOperation { Target: IMethodReferenceOperation group })
                return IsTotalMethod(group.Method, element);
            else if (method.Parameters[index].Type.TypeKind == TypeKind.Delegate && stripped is not (null or ILiteralOperation))
                return false;
            else if (method.Parameters[index].Type is INamedTypeSymbol { Name: "IComparer" or "Comparison" or "IComparer`1" } && stripped is not (null or ILiteralOperation or IDefaultValueOperation))
                comparer = stripped;
            else if (method.Parameters[index].Type is ITypeParameterSymbol { Name: "TComparer" } && stripped is not null)
                comparer = stripped;
        }

        if (comparer is not null && keys is null)
            return IsTotalComparer(comparer, element, initializerOf);
        if (TakesCasesForOne(comparer))
            return false;
        if (keys is not null)
            return IsTotalLambda(keys, element, IsSort(method) ? null : argumentOf(0));
        return IsTotalByDefault(element);
    }

    /// <summary>Whether the comparer, of order or of equality, takes no two for one that are not the same.</summary>
    public static bool IsTotalComparer(IOperation comparer, ITypeSymbol? element, Func<ISymbol, IOperation?> initializerOf)
    {
        switch (comparer)
        {
            case IPropertyReferenceOperation { Property: { ContainingType.Name: "StringComparer", Name: var name } }:
                return !name.EndsWith("IgnoreCase", StringComparison.Ordinal);
            case IPropertyReferenceOperation { Property: { ContainingType.Name: "Comparer", Name: "Default" } }:
                return IsTotalByDefault(element);
            case IInvocationOperation { TargetMethod: { Name: "Create", ContainingType.Name: "Comparer" } } create:
                return MemberUse.Strip(create.Arguments[0].Value) is IDelegateCreationOperation { Target: IAnonymousFunctionOperation lambda } ? IsTotalLambda(lambda, element) : true;
            case IFieldReferenceOperation { Field: { IsStatic: true } field } when initializerOf(field) is { } made:
                return IsTotalComparer(MemberUse.Strip(made) ?? made, element, static _ => null);
            case IPropertyReferenceOperation { Property: { IsStatic: true } property } when initializerOf(property) is { } made:
                return IsTotalComparer(MemberUse.Strip(made) ?? made, element, static _ => null);
            default:
                var compare = comparer.Type?.GetMembers().OfType<IMethodSymbol>().FirstOrDefault(static method => method is { Name: "Compare" or WellKnownMemberNames.ObjectEquals, IsStatic: false, Parameters.Length: 2 });
                return compare is null || IsTotalMethod(compare, element);
        }
    }

    private static bool IsTotalByDefault(ITypeSymbol? element)
    {
        if (element is not INamedTypeSymbol named || named.DeclaringSyntaxReferences.IsEmpty || named.TypeKind == TypeKind.Enum)
            return true;
        var compare = named.GetMembers("CompareTo").OfType<IMethodSymbol>().FirstOrDefault(static method => method.Parameters.Length == 1);
        return compare is null || IsTotalText(compare);
    }

    private static bool IsTotalMethod(IMethodSymbol method, ITypeSymbol? element) => method.DeclaringSyntaxReferences.IsEmpty || IsTotalText(method);

    // A method's body is read as text: which members of its parameters, or of this, does it compare?
    private static bool IsTotalText(IMethodSymbol method)
    {
        var names = method.Parameters.Select(static parameter => parameter.Name).ToList();
        var paths = new HashSet<string>(StringComparer.Ordinal);
        foreach (var reference in method.DeclaringSyntaxReferences)
        {
            foreach (var access in reference.GetSyntax().DescendantNodes().OfType<Microsoft.CodeAnalysis.CSharp.Syntax.MemberAccessExpressionSyntax>())
            {
                if (access.Expression is Microsoft.CodeAnalysis.CSharp.Syntax.IdentifierNameSyntax name && names.Contains(name.Identifier.ValueText))
                    paths.Add(access.Name.Identifier.ValueText);
            }

            foreach (var access in reference.GetSyntax().DescendantNodes().OfType<Microsoft.CodeAnalysis.CSharp.Syntax.ConditionalAccessExpressionSyntax>())
            {
                if (access.Expression is Microsoft.CodeAnalysis.CSharp.Syntax.IdentifierNameSyntax name && names.Contains(name.Identifier.ValueText))
                    paths.Add(access.WhenNotNull.ToString().TrimStart('.').Split('.')[0]);
            }
        }

        paths.Remove("CompareTo");
        var compared = method.Parameters.Length == 1 ? method.ContainingType : method.Parameters[0].Type;
        return paths.Count != 1 || paths.Any(ComparedMembers.IsKeyLike)
            || ComparedMembers.CoverAll([.. paths.Select(static path => $".{path}")], compared);
    }

    private static bool IsTotalLambda(IAnonymousFunctionOperation lambda, ITypeSymbol? element, IOperation? sequence = null)
    {
        var paths = ComparedMembers.In(lambda);
        if (paths.Contains(""))
            return IsTotalByDefault(element);
        if (paths.Count >= 2)
            return true;
        if (IsIgnoringCase(lambda))
            return paths.Any(static path => ComparedMembers.IsKeyLike(path.Substring(path.LastIndexOf('.') + 1)));
        // What came before decides, too: OrderBy(cell => cell.Y).ThenBy(cell => cell.X)
        while (MemberUse.Strip(sequence) is IInvocationOperation before && IsOrdering(before.TargetMethod))
        {
            sequence = before.Arguments[0].Value;
            if (before.Arguments is [_, { Value: IDelegateCreationOperation { Target: IAnonymousFunctionOperation key } }, .. var rest]
                && !rest.Any(static argument => TakesCasesForOne(argument.Value)))
                paths.UnionWith(ComparedMembers.In(key));
        }

        return ComparedMembers.TellApart(paths, element, sequence);
    }

    private static bool TakesCasesForOne(IOperation? comparer) => MemberUse.Strip(comparer)
        is IPropertyReferenceOperation { Property.Name: var name } && name.EndsWith("IgnoreCase", StringComparison.Ordinal);

    private static bool IsIgnoringCase(IAnonymousFunctionOperation lambda) => lambda.Body.Descendants().Any(static part =>
        part is IMemberReferenceOperation { Member.Name: var name } && name.EndsWith("IgnoreCase", StringComparison.Ordinal)
            || part is IInvocationOperation { TargetMethod: { Name: "Compare", ContainingType.SpecialType: SpecialType.System_String,
            Parameters.Length: > 2 } });

    /// <summary>Whether the expression is what tells an object from all others of its kind, by its name: <c>guest.Id</c>,
    /// <c>guest.GuestId</c>. A name is not: two guests may share it; nor is the id of another object.</summary>
    public static bool IsIdentifier(IOperation? expression) =>
        MemberUse.Strip(expression) is IMemberReferenceOperation { Instance.Type: { } owner, Member.Name: var name }
        && IsIdentifier(name, owner);

    public static bool IsIdentifier(string member, ITypeSymbol owner) =>
        member is "Id" or "ID" or "Key" or "Guid" or "Slug" or "Sku" or "Stamp" or "Dot" || member == owner.Name + "Id";
}
