using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>How far a member of another assembly is believed to be deterministic.</summary>
internal enum Trust
{
    /// <summary>Whatever cannot be verified is reported.</summary>
    None,

    /// <summary>
    /// Only what its code is seen to do is reported. <c>[Pure]</c> promises no side effects, not the same result everywhere.
    /// </summary>
    Some,

    /// <summary>Its code is not read.</summary>
    Full,
}

/// <summary>Reads the attributes that declare a member deterministic or pure.</summary>
internal static class Assertions
{
    /// <summary>The trust in a member for which there is neither source nor a verdict.</summary>
    public static Trust TrustIn(ISymbol member, Compilation compilation)
    {
        if (member.ContainingType is not { } type || member is IFieldSymbol { IsConst: true }
            || member is IMethodSymbol { MethodKind: MethodKind.DelegateInvoke or MethodKind.BuiltinOperator })
        {
            return Trust.Full;
        }

        // What the compiler writes into our own types runs what we wrote.
        if (SymbolEqualityComparer.Default.Equals(member.ContainingAssembly, compilation.Assembly)
            || type.TypeKind is TypeKind.Enum or TypeKind.Delegate || type.IsAnonymousType || type.IsTupleType
            || type.SpecialType is SpecialType.System_Object or SpecialType.System_ValueType)
        {
            return Trust.Full;
        }

        return Around(member).Append(member.ContainingAssembly).Max(AssertedBy);
    }

    /// <summary>Whether an abstract member of this compilation, for which no code was found here, leaves anything open.</summary>
    public static bool LeavesOpen(IMethodSymbol member, Dispatch dispatch) =>
        Around(member.AssociatedSymbol ?? member).Max(AssertedBy) == Trust.None
        // A positional record fills a slot without code: its property only holds a value.
        && !dispatch.TypesBelow(member.ContainingType.OriginalDefinition).Any(type => FillsImplicitly(type, member));

    private static bool FillsImplicitly(INamedTypeSymbol type, IMethodSymbol slot) => slot.AssociatedSymbol is IPropertySymbol property
        && type.GetMembers(property.Name)
            .Any(static one => one is IPropertySymbol { GetMethod: { IsImplicitlyDeclared: true, IsAbstract: false } });

    /// <summary>The member and the types around it.</summary>
    private static IEnumerable<ISymbol?> Around(ISymbol member)
    {
        for (var current = member; current is not null; current = current.ContainingType)
            yield return current;
    }

    private static Trust AssertedBy(ISymbol? symbol) => (symbol?.GetAttributes() ?? []).Select(static data => data.AttributeClass switch
    {
        _ when data.Is(Attributes.Deterministic) => Trust.Full,
        { Name: "PureAttribute", ContainingNamespace: var space }
            when space.FullName() is "System.Diagnostics.Contracts" or "JetBrains.Annotations" => Trust.Some,
        _ => Trust.None,
    }).DefaultIfEmpty().Max();
}
