using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Emission;

/// <summary>Lists the actions for which the application's own guards and reducers use no mirrored table, in any version.</summary>
internal static class MirrorEmitter
{
    public static void Emit(IndentedWriter writer, StoreBinding binding)
    {
        var mirrored = binding.Store.Tables.Where(static table => table.IsMirrored).Select(static table => table.Slice).ToList();

        // Without bits, one slice may be computed from another.
        if (mirrored.Count == 0 || binding.Bits.Count == 0) return;
        var independent = binding.Kinds.Concat(binding.VersionedKinds).GroupBy(static kind => kind.Action.Type)
            .Where(versions => !versions.Any(kind => Uses(kind, mirrored)));
        writer.Line().Open("public override bool MayUseMirrors(global::System.Type action)");
        foreach (var action in independent) writer.Line($"if (action == typeof({action.Key})) return false;");
        writer.Line("return true;").Close();
    }

    private static bool Uses(KindBinding kind, List<string> mirrored)
    {
        return kind.Slices.Any(each => IsUsed(each.Slice) && (kind.Upcasts.Count > 0 || each.Reducer.CallTarget != StoreTables.Reducer))
            || (kind.Root is { } root && IsAnyUsed(root.Use?.Reads.Concat(root.Use.Writes)))
            || kind.Hooks.Guards.Any(each => each.Guard.Refusal is null
                && (each.Slice is { } slice ? IsUsed(slice) : IsAnyUsed(each.Guard.Reads)));

        bool IsUsed(SliceModel slice) => !slice.IsPlain || mirrored.Contains(slice.Name);

        bool IsAnyUsed(IEnumerable<string>? slices) => slices is null || slices.Any(mirrored.Contains);
    }
}
