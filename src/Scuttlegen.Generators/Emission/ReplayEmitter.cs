using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the replay loop: a switch over the kinds with a direct static call for each reducer.</summary>
internal static class ReplayEmitter
{
    private const string AllSlices = "global::Scuttlegen.Runtime.KindFacts.AllSlices";

    public static void Emit(IndentedWriter writer, StoreBinding binding)
    {
        if (!binding.ReplaysSlices)
        {
            EmitHeader(writer, binding, "public override void Replay", last: ")").Open();
            EmitLoop(writer, binding, isSelective: false);
            return;
        }

        const string Arguments = "entries, ref position, ref state, context";
        EmitHeader(writer, binding, "public override void Replay", last: ") =>")
            .Indent().Line($"Fold<WholeState>({Arguments}, {AllSlices});").Unindent().Line();
        EmitHeader(writer, binding, "public override void ReplaySlices", last: ",\nulong slices) =>")
            .Indent().Line($"Fold<SomeSlices>({Arguments}, slices);").Unindent()
            .Line()
            .Line("private struct WholeState { }")
            .Line()
            .Line("private struct SomeSlices { }")
            .Line()
            .Line("// The runtime compiles this once for each struct, and leaves out the tests of slices for the whole state.");
        EmitHeader(writer, binding, "private void Fold<TScope>", last: ",\nulong wanted)")
            .Open()
            .Line("var isWhole = typeof(TScope) == typeof(WholeState);")
            .Line($"var slices = isWhole ? {AllSlices} : wanted;");
        EmitLoop(writer, binding, isSelective: true);
    }

    /// <summary>Prints what reduces the genesis, which comes before every update.</summary>
    public static void EmitGenesis(IndentedWriter writer, StoreModel store, KindBinding genesis)
    {
        var state = store.State.Name;
        writer.Line("public override bool TakesGenesis => true;")
            .Line()
            .Open($"public override {state} ReduceGenesis({state} state, global::Scuttlegen.Genesis genesis)")
            .Line("var current = state;")
            .Line("var action = genesis;");
        EmitReducers(writer, store, genesis, isSelective: false);
        writer.Line("return current;").Close().Line();
    }

    private static IndentedWriter EmitHeader(IndentedWriter writer, StoreBinding binding, string method, string last) =>
        writer.Line(method + "(")
            .Indent()
            .Line("global::System.ReadOnlySpan<global::Scuttlegen.Runtime.LogEntry> entries,")
            .Line("ref int position,")
            .Line($"ref {binding.Store.State.Name} state,")
            .Line("global::Scuttlegen.ReplayContext context" + last)
            .Unindent();

    /// <summary>Prints the rest of a method whose block is open.</summary>
    private static void EmitLoop(IndentedWriter writer, StoreBinding binding, bool isSelective)
    {
        writer.Line("var current = state;")
            .Line("var at = position;")
            .Line("try")
            .Open()
            .Line("for (; (uint)at < (uint)entries.Length; at++)")
            .Open()
            .Line("ref readonly var entry = ref entries[at];");
        PlacesEmitter.EmitOffer(writer, binding.Store);
        writer.Open("switch (entry.Kind)");
        var kinds = binding.AllKinds;
        for (var kind = 0; kind < kinds.Count; kind++) EmitKind(writer, binding.Store, kinds[kind], kind, isSelective);
        writer.Close()
            .Close()
            .Close()
            .Line("finally")
            .Open()
            .Line("// A reducer that throws leaves the entry that threw, and the state before it.")
            .Line("position = at;")
            .Line("state = current;")
            .Close()
            .Close();
    }

    private static void EmitKind(IndentedWriter writer, StoreModel store, KindBinding kind, int index, bool isSelective)
    {
        if (VersionEmitter.EmitCase(writer, store, kind, index)) return;

        // A kind that writes nothing still runs for the whole state: its reducer may throw.
        var writes = kind.Facts.Writes;
        if (isSelective) writer.Line(writes == 0 ? "if (!isWhole) break;" : $"if ((slices & {SliceEmitter.Set(writes)}) == 0) break;");
        writer.Line($"var action = {TodaysAction(kind)};");
        GuardEmitter.Emit(writer, store, kind, () => EmitReducers(writer, store, kind, isSelective));
        PlacesEmitter.EmitBeginning(writer, store, kind);
        writer.Line("break;").Close();
    }

    public static void EmitReducers(IndentedWriter writer, StoreModel store, KindBinding kind, bool isSelective)
    {
        // The root reducer may yet throw: until it has returned, the slices' results are not the state.
        var sliced = kind.Root is null ? "current" : "var next";
        if (kind.Slices.Count > 0) EmitSlices(writer, store, kind, sliced, isSelective && kind.Facts.Writes != kind.Slices[0].Mask);
        if (kind.Root is { } root)
        {
            var before = kind.Slices.Count > 0 ? "next" : "current";

            // One that writes nothing may yet throw, and so decides about the slices.
            var isOptional = isSelective && kind.Slices.Count > 0 && kind.Facts.RootWrites != 0;
            if (isOptional) writer.Open($"if ((slices & {SliceEmitter.Set(kind.Facts.RootWrites)}) != 0)");
            var call = Call(writer, store, root, kind, null, before, isNullable: false);
            writer.Line($"{(isOptional ? before : "current")} = {call};");
            if (isOptional) writer.Close().Line().Line($"current = {before};");
        }
    }

    private static void EmitSlices(IndentedWriter writer, StoreModel store, KindBinding kind, string target, bool isSelective)
    {
        var locals = new LocalNames(
            "entries", "position", "state", "context", "wanted", "isWhole", "slices", "current", "at", "entry", "action", "next",
            "before", "result");
        var results = new List<(SliceModel Slice, string Local, string Value)>();
        foreach (var (slice, reducer, mask) in kind.Slices.Select(s => (s.Slice, s.Reducer, s.Mask)))
        {
            var local = locals.Add(slice.Name);
            var before = "current." + slice.Access;
            if (isSelective) writer.Line($"var {local} = {before};").Open($"if ((slices & {SliceEmitter.Set(mask)}) != 0)");
            var call = Call(writer, store, reducer, kind, slice.Name, before, slice.IsNullable);
            writer.Line($"{(isSelective ? "" : "var ")}{local} = {call};");
            if (isSelective) writer.Close().Line();
            results.Add((slice, local, local + (reducer.ReturnsNull && !slice.IsNullable ? "!" : "")));
        }

        var copy = "current with { " + string.Join(", ", results.Select(r => $"{r.Slice.Access} = {r.Value}")) + " }";
        if (results.Any(r => r.Slice.Type.IsValueType))
        {
            writer.Line($"{target} = {copy};");
            return;
        }

        // Reducers that return their input cost no copy, and the runtime sees that nothing changed.
        writer.Line(target + " = " + string.Join(" && ", results.Select(r => $"object.ReferenceEquals({r.Local}, current.{r.Slice.Access})")))
            .Indent()
            .Line("? current")
            .Line($": {copy};")
            .Unindent();
    }

    private static string Call(
        IndentedWriter writer, StoreModel store, ReducerModel reducer, KindBinding kind, string? slice, string state, bool isNullable)
    {
        var argument = state + (isNullable && !reducer.AcceptsNullState ? "!" : "");
        var forgiveRoot = slice is null && reducer.ReturnsNull ? "!" : "";
        var arguments = $"{argument}, {ActionFor(reducer.IsWide, reducer.ActionType, kind)}";
        if (!reducer.TakesContext) return $"{reducer.CallTarget}({arguments}){forgiveRoot}";
        VersionEmitter.EmitEnter(writer, store, kind, DrawNames.Of(reducer, kind.Action, slice), reducer.ReadsVersion);
        return $"{reducer.CallTarget}({arguments}, context){forgiveRoot}";
    }

    /// <summary>The action of an entry as the reducers take it. An old action goes through its upcasts.</summary>
    public static string TodaysAction(KindBinding kind) => kind.Upcasts.Aggregate(
        TableEmitter.Unboxed(kind.Action, "entry.Action!"), static (action, upcast) => $"{upcast.CallTarget}({action})");

    /// <summary>The action as an argument, cast to a wider type if it is of one: the method may have an overload that fits the action better.</summary>
    public static string ActionFor(bool isWide, string type, KindBinding kind)
    {
        if (!isWide) return "action";

        // The log holds a struct boxed already.
        return $"({type}){(kind.Action.IsValueType && kind.Upcasts.Count == 0 ? "entry.Action!" : "action")}";
    }
}
