using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Prints the members of a refused action or <c>[CrdtState]</c>.</summary>
internal static class TypeOutlineEmitter
{
    private const string Crdt = "global::Scuttlegen.Crdt";
    private const string Reason = "global::Scuttlegen.Sync.IReason";
    private const string Writer = "ref global::Scuttlegen.Wire.CborWriter writer";

    public static string Emit(ActionOutline action)
    {
        var refusal = Reasons.Throw(action.Reason);
        var contract = $"global::Scuttlegen.IGossipAction<{action.Type}>";
        var writer = Boilerplate.Begin(action.Declaration, action.IsReason ? $"{contract}, {Reason}" : contract)
            .Line(Reasons.Declare(action.Reason))
            .Line($"static string {contract}.Kind => {TableEmitter.Literal(action.Kind)};");
        EmitCodec(writer, contract, action.Type, refusal);
        if (action.IsReason) writer.Line($"string {Reason}.Kind => {refusal}").Line($"void {Reason}.Write({Writer}) => {refusal}");
        return Boilerplate.End(writer, action.Declaration);
    }

    public static string Emit(CrdtOutline state)
    {
        var self = state.Type;
        var delta = $"{self}.{CrdtTypes.DeltaName}";
        var refusal = Reasons.Throw(state.Reason);
        var contract = $"{Crdt}.IDeltaCrdt<{self}, {delta}>";
        var access = state.Members.All(static member => member.Accessibility == "public") ? "public" : "internal";
        var changes = string.Join(", ", state.Members.Select(static member => $"{member.Change} {member.Parameter} = default"));

        var writer = Boilerplate.Begin(state.Declaration, $"{contract}, {CrdtStateEmitter.CodecOf(self)}");
        EmitCrdt(writer, self, state.TakenNames, refusal);
        EmitMember(writer, contract, self, $"MergeDelta({delta} delta) => {refusal}", state.TakenNames.Contains("MergeDelta"));
        if (!state.TakenNames.Contains("With")) writer.Line($"{access} {Crdt}.Mutation<{self}, {delta}> With({changes}) => {refusal}");

        writer.Open($"public sealed record {CrdtTypes.DeltaName} : {Crdt}.ICrdt<{delta}>, {CrdtStateEmitter.CodecOf(delta)}");
        foreach (var member in state.Members) writer.Line($"{member.Accessibility} {member.Delta} {member.Access} {{ get; init; }}");
        EmitCrdt(writer, delta, state.Members.Select(static member => member.Name), refusal);
        return Boilerplate.End(writer.Close(), state.Declaration);
    }

    private static void EmitCrdt(IndentedWriter writer, string type, IEnumerable<string> takenNames, string refusal)
    {
        var contract = $"{Crdt}.ICrdt<{type}>";
        var taken = takenNames.ToList();
        EmitMember(writer, contract, $"static {type}", $"Empty => {refusal}", taken.Contains("Empty"));
        EmitMember(writer, contract, type, $"Merge({type} other) => {refusal}", taken.Contains("Merge"));
        EmitMember(writer, contract, "bool", $"IsSubsumedBy({type} other) => {refusal}", taken.Contains("IsSubsumedBy"));
        writer.Line($"bool global::System.IEquatable<{type}>.Equals({type}? other) => Equals(other);");
        EmitCodec(writer, CrdtStateEmitter.CodecOf(type), type, refusal);
    }

    private static void EmitMember(IndentedWriter writer, string contract, string result, string member, bool isTaken) =>
        writer.Line(isTaken ? $"{result} {contract}.{member}" : $"public {result} {member}");

    private static void EmitCodec(IndentedWriter writer, string contract, string type, string refusal) => writer
        .Line($"static int {contract}.GetMaxSize({type} value) => {refusal}")
        .Line($"static void {contract}.Write({Writer}, {type} value) => {refusal}")
        .Line($"static {type} {contract}.Read(ref global::Scuttlegen.Wire.CborReader reader) => {refusal}");
}
