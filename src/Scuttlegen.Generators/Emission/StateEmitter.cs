using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the canonical codec of a store's root state: what the table says of it, and the helpers in a file of their own.</summary>
internal static class StateEmitter
{
    private const string Writer = "ref global::Scuttlegen.Wire.CborWriter writer";
    private const string Reader = "ref global::Scuttlegen.Wire.CborReader reader";

    /// <summary>The table's members.</summary>
    public static void EmitTableMembers(IndentedWriter writer, StoreBinding binding)
    {
        if (binding.Store.StateCodec is not { } codec) return;
        var state = binding.Store.State.Name;
        var code = Code(codec, codec.Class + ".");
        writer.Line()
            .Line("public override bool HasStateCodec => true;")
            .Line();
        if (codec.CanBeSaved) writer.Line("public override bool CanSaveStates => true;").Line();
        writer.Open($"public override void WriteState({state} state, {Writer})");
        code.Write(writer, codec.Root, "state");
        writer.Close()
            .Line()
            .Line($"public override {state} ReadState({Reader}) => {code.Read(codec.Root)};");
        if (binding.Store.StateVersion == 0) return;
        writer.Line().Line($"public override int StateVersion => {Number(binding.Store.StateVersion)};");
        if (binding.Store.Access is { } access)
        {
            writer.Line()
                .Line($"public override global::Scuttlegen.PeerId? OwnerIn({binding.Store.State.Name} state) => "
                    + $"state.{access.Access}.RootOwner;")
                .Line()
                .Line($"public override int MinimumVersionIn({binding.Store.State.Name} state) => state.{access.Access}.MinimumVersion;");
        }

        if (binding.Store.Migrations.Count > 0) EmitReadSnapshot(writer.Line(), binding.Store);
    }

    private static void EmitReadSnapshot(IndentedWriter writer, StoreModel store)
    {
        // A migration knows nothing of this peer's own slices.
        var local = store.StateCanBeCopied ? store.Slices.Where(slice => slice.IsLocal).ToList() : [];
        writer.Open($"public override {store.State.Name} ReadSnapshot(int version, {Reader}) => version switch");
        foreach (var migration in store.Migrations)
        {
            var old = migration.Codec is { } codec ? Code(codec, codec.Class + ".").Read(codec.Root) : "ReadState(ref reader)";
            var migrated = migration.Calls.Aggregate(old, static (value, call) => $"{call}({value})");
            writer.Line($"{Number(migration.From)} => {(local.Count > 0 ? $"WithOwnSlices({migrated})" : migrated)},");
        }

        writer.Line("_ => base.ReadSnapshot(version, ref reader),").Close(";");
        if (local.Count == 0) return;
        writer.Line()
            .Open($"private {store.State.Name} WithOwnSlices({store.State.Name} state)")
            .Line("var initial = InitialState;")
            .Line($"return state with {{ {string.Join(", ", local.Select(slice => $"{slice.Access} = initial.{slice.Access}"))} }};")
            .Close();
    }

    private static string Number(int value) => value.ToString(System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>The files of a store's codecs: its state's, and those of earlier versions.</summary>
    public static IEnumerable<StateBinding> FilesOf(StoreBinding binding)
    {
        var store = binding.Store;
        if (store.StateCodec is { HasHelpers: true } own)
            yield return new StateBinding(store.Declaration, store.State.Name, binding.Initial, own);
        if (store.StateVersion == 0) yield break;
        foreach (var migration in store.Migrations)
        {
            if (migration.Codec is { HasHelpers: true } codec)
                yield return new StateBinding(store.Declaration, migration.State.Name, Initial: "", codec, migration.From);
        }
    }

    /// <summary>The file with the helpers.</summary>
    public static string Emit(StateBinding binding)
    {
        var writer = Boilerplate.Begin(binding.Declaration);
        var codec = binding.Codec;
        var code = Code(codec, "", isWritten: binding.Version is null);
        writer.Line(binding.Version is { } version
                ? $"/// <summary>Reads what version {Number(version)} of the state has written.</summary>"
                : "/// <summary>The canonical form of the state: equal states have equal bytes, so that peers can compare what they came to.</summary>")
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Line(Boilerplate.Unrestricted)
            .Open($"private static class {codec.Class}");
        var isFirst = true;
        if (codec.Objects.Any(o => o.Members.Any(m => m.Fixed is not null || m.InitialPath is not null)))
        {
            writer.Line("/// <summary>Has the values of local slices, and of members that older bytes lack.</summary>")
                .Line($"private static {binding.State} {StateCodecModel.Initial} => {binding.Initial};");
            isFirst = false;
        }

        EmitHelpers(writer, code, codec, isFirst);
        writer.Close();
        return Boilerplate.End(writer, binding.Declaration);
    }

    /// <summary>Prints the methods that write and read the types of a state, or of a row.</summary>
    public static void EmitHelpers(IndentedWriter writer, CodecEmitter code, StateCodecModel codec, bool isFirst)
    {
        foreach (var model in codec.Objects)
        {
            if (!isFirst) writer.Line();
            isFirst = false;
            EmitObject(writer, code, model);
        }

        foreach (var helper in codec.Helpers)
        {
            if (!isFirst) writer.Line();
            isFirst = false;
            CollectionEmitter.Emit(writer, code, helper);
        }

        foreach (var model in codec.Objects) AccessEmitter.Emit(writer, model, ref isFirst);
    }

    private static CodecEmitter Code(StateCodecModel codec, string helpers, bool isWritten = true) =>
        new(helpers, codec.IsRecursive, isSized: false, isWritten);

    private static void EmitObject(IndentedWriter writer, CodecEmitter code, ObjectModel model)
    {
        if (code.IsWritten)
        {
            writer.Open($"public static void Write{model.Helper}({Writer}, {model.Type} value)");
            if (model.MayBeDerived) writer.Line("global::Scuttlegen.Wire.CborCodec.RequireExactType(value);");
            else if (!model.IsValueType) writer.Line("global::System.ArgumentNullException.ThrowIfNull(value);");
            code.WriteObject(writer, model, "value");
            writer.Close().Line();
        }

        writer.Open($"public static {model.Type} Read{model.Helper}({Reader})");
        code.ReadObject(writer, model);
        writer.Close();
    }
}
