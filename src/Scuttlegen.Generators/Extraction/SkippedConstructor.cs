using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// A positional record of another project is read through its parameterless constructor, if it has one. Every struct has one. Stored logs
/// rely on that, so this class only finds out whether the primary constructor would give another result.
/// </summary>
internal static class SkippedConstructor
{
    /// <summary>Says what differs, and what to do; <see langword="null"/> if nothing differs.</summary>
    /// <param name="type">The record.</param>
    /// <param name="shape">Its layout.</param>
    /// <param name="within">The action, row or store that holds the codec.</param>
    public static Fault? FindFault(INamedTypeSymbol type, ObjectShape shape, INamedTypeSymbol within)
    {
        var view = new SourceView(within.ContainingAssembly);
        if (!HiddenParts.IsHidden(type, view) || shape.Constructor is { Parameters.Length: > 0 }) return null;
        if (Constructors.PrimaryOf(type, view) is not { } primary) return null;

        // Without a version, no later build reads the bytes of a state.
        if (Attributes.Find(within, Attributes.Store) is { } store && store.Named("StateVersion") is not (int and > 0)) return null;

        var advice = AllMembers.AdviceFor(within);
        if (primary.Parameters.LastOrDefault(HasOwnDefault) is { } lost)
        {
            return new(
                $"data that was written before '{lost.Name}' was appended does not get its default",
                $"{advice}. Read the old data with a copy of '{type.Name}' that lacks '{lost.Name}', and convert it");
        }

        var order = shape.Members.Select(static member => member.Symbol.Name).ToList();
        var isInOrder = order.Take(primary.Parameters.Length).SequenceEqual(primary.Parameters.Select(static parameter => parameter.Name));
        return isInOrder ? null : new($"its members are written in another order than its parameters: {string.Join(", ", order)}", advice);
    }

    private static bool HasOwnDefault(IParameterSymbol parameter)
    {
        if (parameter is not { HasExplicitDefaultValue: true, ExplicitDefaultValue: { } value }) return false;
        var canBeNull = parameter.Type.IsReferenceType || parameter.Type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T;
        return canBeNull || Defaults.Literal(value) is not ("0" or "0D" or "0F" or "0M" or "false" or @"'\0'");
    }
}
