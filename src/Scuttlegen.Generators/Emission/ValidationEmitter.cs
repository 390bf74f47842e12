using Scuttlegen.Generators.Model;
using static Scuttlegen.Generators.Extraction.Defaults;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the checks of the validation attributes of actions, and the messages of these and of the rules of rows.</summary>
internal sealed class ValidationEmitter(IndentedWriter writer, StoreBinding binding)
{
    private const string OnlyFormats = "[global::System.Diagnostics.CodeAnalysis.UnconditionalSuppressMessage("
        + "\"Trimming\", \"IL2026\", Justification = \"The attributes only format their messages.\")]";

    private readonly List<ValidatedType> _types =
    [
        .. binding.Kinds.Concat(binding.LocalKinds)
            .SelectMany(static kind => kind.Action.Validation.Concat(kind.ValidationAfterUpcasts))
            .GroupBy(static type => type.Type, static (_, same) => same.First()),
    ];

    public void Emit()
    {
        if (_types.Count > 0) EmitSwitch();
        foreach (var type in _types) EmitClass(type);
        EmitMessages();
    }

    private void EmitSwitch()
    {
        writer.Line().Open("public override string? FindBrokenRule(int kind, object action) => kind switch");
        foreach (var (kind, index) in binding.Kinds.Concat(binding.LocalKinds).Select(static (kind, index) => (kind, index)))
        {
            if (ChecksOf(kind).ToList() is [_, ..] checks) writer.Line($"{Literal(index)} => {string.Join(" ?? ", checks)},");
        }

        writer.Line("_ => null,").Close(";");
    }

    // An old action must not get past the rules of the action that it becomes.
    private IEnumerable<string> ChecksOf(KindBinding kind)
    {
        var action = TableEmitter.Unboxed(kind.Action, "action");
        if (kind.Action.Validation is [var own, ..]) yield return Check(own.Type, action);
        if (kind.ValidationAfterUpcasts is [var today, ..])
            yield return Check(today.Type, kind.Upcasts.Aggregate(action, static (old, upcast) => $"{upcast.CallTarget}({old})"));
    }

    private void EmitClass(ValidatedType type)
    {
        writer.Line().Open($"private static class {ClassOf(type.Type)}");
        foreach (var field in type.Rules.Select(static rule => rule.Check.Field).OfType<string>()) writer.Line(field).Line();
        writer.Open($"public static string? Check({type.Type} item)");
        foreach (var rule in type.Rules)
            writer.Line($"{{ var value = item.{rule.Access}; if (!({rule.Check.IsMet})) return {Literal(rule.Name)}; }}");
        if (type.Parts.Count > 0) writer.Line("global::System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();");
        foreach (var part in type.Parts)
        {
            var (loop, value) = part.Kind == PartKind.Elements ? ($"foreach (var element in {part.Code}) ", "element") : ("", part.Code);
            var isBroken = $"{value} is {PatternOf(part)} part && {Check(part.Type, "part")} is {{ }} rule";
            writer.Line($"{loop}{{ if ({isBroken}) return rule; }}");
        }

        writer.Line("return null;").Close().Close();
    }

    // Only the case of a union needs a test of its type.
    private static string PatternOf(ValidatedPart part) => part is { Kind: PartKind.Value, Code: "item" } ? part.Type : "{ }";

    private void EmitMessages()
    {
        var ofRows = binding.Store.Tables.Select(static table => table.CheckedRow).OfType<string>().Distinct()
            .Select(static row => $"rule.GetMessage<{row}>()").ToList();
        var ofActions = _types.SelectMany(static type => type.Rules).Where(static rule => rule.Message is not null)
            .GroupBy(static rule => rule.Name, static (_, same) => same.First()).ToList();
        var signature = $"public override string? MessageOf({Tables.TableTypes.InCode}BrokenRule rule) =>";
        var otherwise = string.Join(" ?? ", ofRows.DefaultIfEmpty("null"));
        if (ofActions.Count == 0)
        {
            if (ofRows.Count > 0) writer.Line().Line($"{signature} {otherwise};");
            return;
        }

        writer.Line().Line(OnlyFormats).Open(signature + " $\"{rule.Row}.{rule.Member}.{rule.Rule}\" switch");
        foreach (var rule in ofActions) writer.Line($"{Literal(rule.Name)} => {rule.Message},");
        writer.Line($"_ => {otherwise},").Close(";");
    }

    private string Check(string type, string value) => $"{ClassOf(type)}.Check({value})";

    private string ClassOf(string type) => "Validation" + Literal(_types.FindIndex(known => known.Type == type));
}
