using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the members that only the table of a store with an authority has.</summary>
internal static class AuthorityEmitter
{
    private const string PeerId = "global::Scuttlegen.PeerId";
    private const string ActionUpcast = "global::Scuttlegen.Runtime.ActionUpcast";
    private const string ImmutableArray = "global::System.Collections.Immutable.ImmutableArray";

    public static void EmitTableMembers(IndentedWriter writer, StoreBinding binding)
    {
        var store = binding.Store;
        if (!store.HasAuthority) return;
        writer.Line().Line("public override bool HasAuthority => true;");
        PlacesEmitter.EmitGetPlaces(writer, binding.Kinds);
        EmitUpcasts(writer, binding.Kinds);
        if (store.Access is not { } access) return;
        var (state, slice) = (store.State.Name, "state." + access.Access);

        // A store with a version of its state has this member already.
        if (store.StateVersion == 0) writer.Line().Line($"public override {PeerId}? OwnerIn({state} state) => {slice}.RootOwner;");
        writer.Line()
            .Line($"public override bool HasGrantIn({state} state, {PeerId} peer) => {StoreModel.AccessControl}.HasGrant({slice}, peer);");
    }

    /// <summary>The beginning of a guard's condition. It skips the guard for an update that the authority has accepted.</summary>
    public static string UnlessConfirmed(StoreModel store, KindBinding kind) =>
        store.HasAuthority && !kind.Action.IsLocal ? "!IsConfirmed(context) && " : "";

    private static void EmitUpcasts(IndentedWriter writer, EquatableArray<KindBinding> kinds)
    {
        var upcasts = kinds.SelectMany(static kind => kind.Upcasts).Distinct().ToList();
        if (upcasts.Count == 0) return;
        writer.Line().Open($"public override {ImmutableArray}<{ActionUpcast}> Upcasts => {ImmutableArray}.Create(new {ActionUpcast}[]");
        foreach (var upcast in upcasts)
            writer.Line($"new(typeof({upcast.From}), typeof({upcast.To}), static old => {upcast.CallTarget}(({upcast.From})old)),");
        writer.Close(");");
    }
}
