using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Where the first value of a state comes from.</summary>
internal static class InitialStates
{
    /// <summary>The expression, or <see langword="null"/> if the type has no value to begin with.</summary>
    public static string? Find(ITypeSymbol state, INamedTypeSymbol within, Compilation compilation)
    {
        var name = TypeNames.InCode(state);
        if (StoreSymbols.InitialOf(state, within, compilation) is { } member) return name + "." + member.Name;

        // Its Empty is generated, so no symbol shows it.
        if (CrdtTypes.IsState(state)) return name + ".Empty";
        if (state is INamedTypeSymbol { TypeKind: TypeKind.Class, IsAbstract: false } type
            && !HasRequiredMember(type)
            && type.InstanceConstructors.Any(c => c.Parameters.Length == 0 && compilation.IsSymbolAccessibleWithin(c, within))) return $"new {name}()";
        return state.IsValueType ? $"default({name})" : null;
    }

    public static bool HasRequiredMember(INamedTypeSymbol type) => type.WithBases()
        .SelectMany(static part => part.GetMembers())
        .Any(static member => member is IPropertySymbol { IsRequired: true } or IFieldSymbol { IsRequired: true });
}
