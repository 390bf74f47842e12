using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>The names that seed the draws of reducers and guards.</summary>
internal static class DrawNames
{
    /// <summary>Nothing but the method, the kind and the slice it serves, unless the method keeps an older name for them.</summary>
    public static string Of(ReducerModel reducer, ActionFacts action, string? slice) =>
        Kept(reducer.KeptDraws, action.Kind, slice) ?? $"{reducer.StableName}({action.Kind}){slice}";

    /// <summary>As a reducer's, and never equal to one.</summary>
    public static string Of(GuardBinding bound, ActionFacts action) =>
        Kept(bound.Guard.KeptDraws, action.Kind, bound.Slice?.Name) ?? $"{bound.Guard.StableName}({action.Kind}){bound.Slice?.Name}";

    private static string? Kept(EquatableArray<KeptDraws> names, string kind, string? slice)
    {
        if (names.Count == 0) return null;
        var ofKind = names.Where(kept => KeptDraws.KindOf(kept.Name) == kind).ToList();
        return (ofKind.Find(kept => kept.Slice is not null && kept.Slice == slice) ?? ofKind.Find(kept => kept.Slice is null))?.Name;
    }
}
