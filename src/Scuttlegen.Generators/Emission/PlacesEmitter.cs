using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints how a store keeps the places of edits that have no effect, so that later edits beside them do.</summary>
internal static class PlacesEmitter
{
    /// <summary>The statement with which the replay loop ends a refused update.</summary>
    public static string Refusal(StoreModel store, KindBinding kind) =>
        store.KeepsPlacesOf(TodayOf(kind)) ? "{ current = KeepPlaces(current, in entry, context); break; }" : "break;";

    /// <summary>Prints what comes before each update. The state keeps its places also after the store has got an authority.</summary>
    public static void EmitOffer(IndentedWriter writer, StoreModel store)
    {
        if (store.KeepsPlacesSince > 0) writer.Line($"{StoreModel.AccessControl}.OfferPlaces(current.{store.Access!.Access}, context);");
    }

    /// <summary>Prints what follows the reducers of a kind that changes roles.</summary>
    public static void EmitBeginning(IndentedWriter writer, StoreModel store, KindBinding kind)
    {
        if (!kind.Slices.Any(bound => store.BeginsKeepingPlacesAt(bound.Reducer))) return;
        var slice = store.Access!.Access;
        writer.Line($"if ({IsOfKeepingVersion(store)})")
            .Indent()
            .Line($"current = current with {{ {slice} = {StoreModel.AccessControl}.BeginKeepingPlaces(current.{slice}) }};")
            .Unindent();
    }

    /// <summary>Prints the members of the table that put places into the state.</summary>
    public static void EmitTableMembers(IndentedWriter writer, StoreBinding binding)
    {
        var store = binding.Store;
        if (!binding.Kinds.Any(kind => store.KeepsPlacesOf(TodayOf(kind)))) return;
        EmitGetPlaces(writer, binding.Kinds);
        var (state, slice) = (store.State.Name, store.Access!.Access);
        writer.Line()
            .Line($"public override {state} KeepPlaces(")
            .Indent()
            .Line($"{state} current, in global::Scuttlegen.Runtime.LogEntry entry, global::Scuttlegen.ReplayContext context)")
            .Unindent()
            .Open()
            .Line($"var keeps = {IsOfKeepingVersion(store)};")
            .Line($"var access = {StoreModel.AccessControl}.KeepPlaces(current.{slice}, in entry, context, PlacesOf(in entry), keeps);")
            .Line($"return object.ReferenceEquals(access, current.{slice}) ? current : current with {{ {slice} = access }};")
            .Close();
    }

    public static void EmitGetPlaces(IndentedWriter writer, EquatableArray<KindBinding> kinds)
    {
        if (!kinds.Any(static kind => TodayOf(kind).MayHoldEdit)) return;
        writer.Line().Open("public override byte[]? GetPlaces(int kind, object action) => kind switch");
        for (var index = 0; index < kinds.Count; index++)
        {
            var kind = kinds[index];
            if (!TodayOf(kind).MayHoldEdit) continue;
            var action = kind.Upcasts.Aggregate(
                TableEmitter.Unboxed(kind.Action, "action"), static (old, upcast) => $"{upcast.CallTarget}({old})");
            writer.Line($"{Defaults.Literal(index)} => global::Scuttlegen.Runtime.RejectedEdits.GetPlaces(() => {action}),");
        }

        writer.Line("_ => null,").Close(";");
    }

    private static string IsOfKeepingVersion(StoreModel store) =>
        $"VersionOf(in entry, {store.MinimumVersion}) >= {Defaults.Literal(store.KeepsPlacesSince)}";

    // Reducers apply the edit of the action to which the upcasts lead.
    private static ActionFacts TodayOf(KindBinding kind) => kind.AfterUpcasts ?? kind.Action;
}
