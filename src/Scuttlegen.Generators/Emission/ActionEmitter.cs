using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>The file of an action, and the shared classes that it calls.</summary>
internal sealed record ActionCode(string HintName, string Source, EquatableArray<SharedCodec> Shared);

/// <summary>Prints an action's codec: the four members of <c>IGossipAction</c>, and helpers for the types below it.</summary>
internal static class ActionEmitter
{
    private const string Reason = "global::Scuttlegen.Sync.IReason";

    public static ActionCode Emit(ActionModel action)
    {
        var self = action.Facts.Type;
        var contract = $"global::Scuttlegen.IGossipAction<{self}>";
        var shared = action.SharesHelpers ? new SharedCodecs(action) : null;
        var code = new CodecEmitter(action.CodecClass + ".", action.IsRecursive, classOf: shared is null ? null : shared.ClassOf);
        var writer = Boilerplate.Begin(action.Declaration, action.IsReason ? $"{contract}, {Reason}" : contract);

        writer.Line($"static string {contract}.Kind => {SymbolDisplay.FormatLiteral(action.Facts.Kind, quote: true)};");
        if (action.RecordedLayout is { } layout)
            writer.Line().Line($"static string? {contract}.RecordedLayout => {TableEmitter.LongLiteral(layout)};");
        OpenMethod($"static int {contract}.GetMaxSize({self} action)");
        code.SizeOfObject(writer, action.Root, "action");
        writer.Close();
        OpenMethod($"static void {contract}.Write(ref global::Scuttlegen.Wire.CborWriter writer, {self} action)");
        code.WriteObject(writer, action.Root, "action");
        writer.Close();
        OpenMethod($"static {self} {contract}.Read(ref global::Scuttlegen.Wire.CborReader reader)");
        code.ReadObject(writer, action.Root);
        writer.Close();
        if (action.IsReason)
        {
            writer.Line().Line($"string {Reason}.Kind => {SymbolDisplay.FormatLiteral(action.Facts.Kind, quote: true)};");
            OpenMethod($"void {Reason}.Write(ref global::Scuttlegen.Wire.CborWriter writer)");
            writer.Line("global::Scuttlegen.Wire.ActionCodec.Write(ref writer, this);").Close();
        }

        var own = shared is null ? action : action with { Helpers = default, Objects = default };
        if (own.Helpers.Count + own.Objects.Count > 0 || AccessEmitter.IsNeededBy(own.Root)) EmitHelpers(writer, own);
        return new ActionCode(action.Declaration.HintName, Boilerplate.End(writer, action.Declaration), shared?.Classes() ?? default);

        // An attribute costs the compiler about as much as the method.
        void OpenMethod(string signature)
        {
            writer.Line();
            if (action.UsesObsolete) writer.Line(Boilerplate.Unrestricted);
            writer.Open(signature);
        }
    }

    private static void EmitHelpers(IndentedWriter writer, ActionModel action)
    {
        var code = new CodecEmitter("", action.IsRecursive);
        writer.Line()
            .Line("/// <summary>Codecs of the types that the members are made of.</summary>")
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Line(Boilerplate.Unrestricted)
            .Open($"private static class {action.CodecClass}");
        var isFirst = true;
        foreach (var model in action.Objects)
        {
            if (!isFirst) writer.Line();
            isFirst = false;
            EmitObject(writer, code, model);
        }

        foreach (var helper in action.Helpers)
        {
            if (!isFirst) writer.Line();
            isFirst = false;
            CollectionEmitter.Emit(writer, code, helper);
        }

        foreach (var model in action.Objects.Prepend(action.Root)) AccessEmitter.Emit(writer, model, ref isFirst);
        writer.Close();
    }

    /// <summary>Prints the helper methods of a type that is laid out member by member.</summary>
    public static void EmitObject(IndentedWriter writer, CodecEmitter code, ObjectModel model)
    {
        writer.Open($"public static int SizeOf{model.Helper}({model.Type} value)");
        if (!model.IsValueType) writer.Line("global::System.ArgumentNullException.ThrowIfNull(value);");
        code.SizeOfObject(writer, model, "value");
        writer.Close().Line().Open($"public static void Write{model.Helper}(ref global::Scuttlegen.Wire.CborWriter writer, {model.Type} value)");
        code.WriteObject(writer, model, "value");
        writer.Close().Line().Open($"public static {model.Type} Read{model.Helper}(ref global::Scuttlegen.Wire.CborReader reader)");
        code.ReadObject(writer, model);
        writer.Close();
    }
}
