using System.Globalization;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints a store's replay table: its kinds, and their codecs by index.</summary>
internal static class TableEmitter
{
    private const string Unsafe = "global::System.Runtime.CompilerServices.Unsafe";
    private const string ImmutableArray = "global::System.Collections.Immutable.ImmutableArray";

    public static void Emit(IndentedWriter writer, StoreBinding binding)
    {
        var store = binding.Store;
        var kinds = binding.Kinds;
        writer.Line("/// <summary>What the runtime knows of this store.</summary>")
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Line(Boilerplate.Unrestricted)
            .Open($"private abstract partial class {store.TableClass}Code : global::Scuttlegen.Runtime.ReplayTable<{store.State.Name}>")
            .Line($"public override string StoreName => {Literal(store.StoreName)};")
            .Line()
            .Line($"public override {ImmutableArray}<string> Kinds {{ get; }} = {ImmutableArray}.Create<string>({string.Join(", ", kinds.Select(k => Literal(k.Action.Kind)))});")
            .Line();
        if (binding.LocalKinds.Count > 0)
        {
            writer.Line($"public override {ImmutableArray}<string> LocalKinds {{ get; }} = {ImmutableArray}.Create<string>({string.Join(", ", binding.LocalKinds.Select(k => Literal(k.Action.Kind)))});")
                .Line();
        }

        writer.Line($"public override {ImmutableArray}<global::System.Type> ActionTypes {{ get; }} = {ImmutableArray}.Create<global::System.Type>({string.Join(", ", kinds.Select(k => $"typeof({k.Action.Type})"))});")
            .Line();
        VersionEmitter.EmitTableMembers(writer, binding);
        if (store.OrdersByClock) writer.Line("public override bool OrdersByClock => true;").Line();
        if (store.NamedOrder is null) writer.Line("public override bool HasDefaultOrder => true;").Line();
        writer
            .Line($"public override {ImmutableArray}<global::System.Guid> CodeVersions {{ get; }} = {ImmutableArray}.Create<global::System.Guid>(")
            .Indent();
        for (var i = 0; i < binding.CodeTypes.Count; i++)
            writer.Line($"typeof({binding.CodeTypes[i]}).Module.ModuleVersionId" + (i < binding.CodeTypes.Count - 1 ? "," : ");"));
        if (binding.CodeTypes.Count == 0) writer.Line(");");
        writer.Unindent()
            .Line()
            .Line($"public override {store.State.Name} InitialState => {binding.Initial};")
            .Line();
        if (binding.Genesis is { } genesis) ReplayEmitter.EmitGenesis(writer, store, genesis);
        writer.Line($"public override bool RoundTripsExactly(int kind) => {Exactness(kinds)};")
            .Line();
        var mutable = Enumerable.Range(0, kinds.Count).Where(kind => kinds[kind].Action.HasMutableParts).ToList();
        if (mutable.Count > 0)
            writer.Line($"public override bool HasMutableParts(int kind) => kind is {string.Join(" or ", mutable)};").Line();

        EmitCodecs(writer, kinds);
        EmitLayouts(writer, kinds);
        HookEmitter.Emit(writer, binding);
        SliceEmitter.EmitFacts(writer, binding);
        ReplayEmitter.Emit(writer, binding);
        writer.Line();
        GuardEmitter.EmitTableMembers(writer, binding);
        SliceEmitter.EmitLocalSlices(writer, binding);
        SliceEmitter.EmitCombine(writer, binding);
        writer.Line();
        SliceEmitter.EmitAreIdentical(writer, binding);
        StateEmitter.EmitTableMembers(writer, binding);
        AuthorityEmitter.EmitTableMembers(writer, binding);
        PlacesEmitter.EmitTableMembers(writer, binding);
        EmitEditedTables(writer, store);
        new ValidationEmitter(writer, binding).Emit();
        MirrorEmitter.Emit(writer, binding);
        if (binding.Store.Access is { } access)
        {
            writer.Line()
                .Line($"public override bool IsOwnerIn({binding.Store.State.Name} state, global::Scuttlegen.PeerId peer) => "
                    + $"state.{access.Access}.IsOwner(peer);")
                .Line()
                .Line($"public override bool MayWriteIn({binding.Store.State.Name} state, global::Scuttlegen.PeerId peer) => "
                    + $"state.{access.Access}.MayWrite(peer);")
                .Line()
                .Line($"public override global::Scuttlegen.AccessRole RoleIn({binding.Store.State.Name} state, "
                    + $"global::Scuttlegen.PeerId peer) => state.{access.Access}.RoleOf(peer);")
                .Line()
                .Line($"public override bool LacksOwnerIn({binding.Store.State.Name} state) => state.{access.Access}.RootOwner is null;")
                .Line()
                .Line($"public override bool IsRevokedIn({binding.Store.State.Name} state, global::Scuttlegen.PeerId peer) => "
                    + $"state.{access.Access}.IsRemoved(peer) "
                    + $"|| (state.{access.Access}.Grants.TryGetValue(state.{access.Access}.PersonOf(peer).Id, out var grant) "
                    + "&& grant.Role == global::Scuttlegen.AccessRole.None);");
        }

        // Parts of the store that the user writes may create the table, and are not obsolete.
        writer.Close()
            .Line()
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Open($"private sealed partial class {store.TableClass} : {store.TableClass}Code")
            .Close();
    }

    /// <summary>An action out of the object that holds it, without a check that the runtime has made already.</summary>
    public static string Unboxed(ActionFacts action, string value) =>
        action.IsValueType ? $"{Unsafe}.Unbox<{action.Type}>({value})" : $"{Unsafe}.As<{action.Type}>({value})";

    public static string Literal(string text) => SymbolDisplay.FormatLiteral(text, quote: true);

    /// <summary>An assembly holds only 16 MB of string literals, but any amount of UTF-8.</summary>
    public static string LongLiteral(string text) =>
        text.Length <= 1024 ? Literal(text) : $"global::System.Text.Encoding.UTF8.GetString({Literal(text)}u8)";

    private static void EmitEditedTables(IndentedWriter writer, StoreModel store)
    {
        var tables = store.Tables.Where(static table => table.Edits.Count > 0).ToList();
        if (tables.Count == 0) return;
        writer.Line().Open($"public override object? EditedTableIn({store.State.Name} state, object action)");
        foreach (var table in tables)
        {
            var edits = string.Join(" or ", table.Edits.Select(static edit => edit.Type));
            writer.Line($"if (action is {edits}) return state.{Extraction.TypeNames.Escape(table.Slice)};");
        }

        writer.Line("return null;").Close();
    }

    private static string Exactness(EquatableArray<KindBinding> kinds)
    {
        var exact = kinds.Select((k, i) => (k.Action.RoundTripsExactly, Index: i.ToString(CultureInfo.InvariantCulture))).ToList();
        if (exact.All(e => e.RoundTripsExactly)) return "true";
        if (!exact.Any(e => e.RoundTripsExactly)) return "false";
        return "kind is " + string.Join(" or ", exact.Where(e => e.RoundTripsExactly).Select(e => e.Index));
    }

    private static void EmitLayouts(IndentedWriter writer, EquatableArray<KindBinding> kinds)
    {
        writer.Open("public override string? RecordedLayoutOf(int kind)");
        for (var i = 0; i < kinds.Count; i++)
        {
            if (kinds[i].Action.LayoutOfEdit is { } layout)
                writer.Line($"if (kind == {i.ToString(CultureInfo.InvariantCulture)}) return {LongLiteral(layout)};");
        }

        writer.Line("return CodecOf(kind).RecordedLayout;").Close().Line();
    }

    private static void EmitCodecs(IndentedWriter writer, EquatableArray<KindBinding> kinds)
    {
        const string Codec = "global::Scuttlegen.Runtime.KindCodec";
        writer.Open($"private readonly {Codec}[] _codecs =");
        foreach (var kind in kinds) writer.Line($"{Codec}.Of<{kind.Action.Type}>(),");
        writer.Close(";")
            .Line()
            .Line($"private {Codec} CodecOf(int kind) => (uint)kind < (uint)_codecs.Length")
            .Indent()
            .Line("? _codecs[kind]")
            .Line(": throw new global::System.ArgumentOutOfRangeException(nameof(kind), kind, null);")
            .Unindent()
            .Line()
            .Line("public override int GetMaxSize(int kind, object action) => CodecOf(kind).GetMaxSize(action);")
            .Line()
            .Line("public override void Write(int kind, object action, ref global::Scuttlegen.Wire.CborWriter writer) =>")
            .Indent()
            .Line("CodecOf(kind).Write(ref writer, action);")
            .Unindent()
            .Line()
            .Line("public override object Read(int kind, ref global::Scuttlegen.Wire.CborReader reader) => CodecOf(kind).Read(ref reader);")
            .Line();
    }
}
