using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Values;

/// <summary>Prints the codecs of the values of a project's CRDTs, and the module initializers that register them.</summary>
internal static class ValueEmitter
{
    public const string FileName = "Scuttlegen.CrdtValues.g.cs";

    private const string Services = "global::System.Runtime.CompilerServices";

    /// <returns><see langword="null"/> if there is nothing to print.</returns>
    public static string? Emit(ProjectValues project)
    {
        var values = project.Values.Where(static value => value.Codec is not null || value.Earlier.Count > 0).ToList();
        if (values.Count + project.Provided.Count == 0) return null;

        var writer = Boilerplate.BeginFile("");
        foreach (var provided in project.Provided) writer.Line(ValueManifest.Print(provided.Key, ValueManifest.TextOf(provided.Role)));
        foreach (var value in values.Where(static value => value.Codec is not null))
            writer.Line(ValueManifest.Print(value.Key, value.Signature));
        writer.Line().Line($"namespace {Attributes.Namespace};");
        foreach (var value in values) EmitValue(writer, value);
        return writer.ToString();
    }

    private static void EmitValue(IndentedWriter writer, ValueModel value)
    {
        writer.Line()
            .Line($"// {value.Key}")
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Unrestricted)
            .Open($"file static class CrdtValue_{ShortHash(value.Key)}");
        EmitRegistration(writer, value);
        if (value.Codec is { } codec)
        {
            EmitCodec(writer, value, codec);
            StateEmitter.EmitHelpers(writer, new CodecEmitter("", codec.IsRecursive, isSized: false), codec, isFirst: false);
        }

        writer.Close();
    }

    private static void EmitRegistration(IndentedWriter writer, ValueModel value)
    {
        writer.Line($"[{Services}.ModuleInitializer]")
            .Open("internal static void Initialize()")
            .Open("try").Line("Register();").Close()
            .Open("catch (global::System.Exception e) when (e is global::System.IO.IOException or global::System.TypeLoadException)")
            .Line("// A program may start without the type's assembly. A CRDT that gets such a value later says that it has no codec.")
            .Close()
            .Close()
            .Line()
            .Line($"[{Services}.MethodImpl({Services}.MethodImplOptions.NoInlining)]")
            .Open("private static void Register()");
        foreach (var type in value.Earlier)
            writer.Line($"{Services}.RuntimeHelpers.RunModuleConstructor(typeof({type}).Module.ModuleHandle);");
        if (value.Codec is not null) writer.Line("new Codec().Register();");
        writer.Close();
    }

    private static void EmitCodec(IndentedWriter writer, ValueModel value, StateCodecModel codec)
    {
        var code = new CodecEmitter($"CrdtValue_{ShortHash(value.Key)}.", codec.IsRecursive, isSized: false);
        var signature = value.HasOwnCodec ? "" : ShortHash(value.Signature);
        writer.Line()
            .Open($"private sealed class Codec : global::Scuttlegen.Crdt.CompilerServices.GeneratedValueCodec<{value.Type}>")
            .Open($"public Codec() : base(\"{signature}\", hasOrder: {(value.HasOrder ? "true" : "false")})");
        foreach (var foreign in value.ForeignTypes)
            writer.Line(FormattableString.Invariant($"CheckFields(typeof({foreign.Type}), {foreign.Members});"));
        writer.Close().Line();

        // A default array would be written as null, so it counts as an empty one.
        var mayBeDefault = codec.Layout.EndsWith("?", StringComparison.Ordinal);
        writer.Open($"public override void Write(ref global::Scuttlegen.Wire.CborWriter writer, {value.Type} value)")
            .Line($"var item = ({codec.Root.Name})value;");
        if (mayBeDefault) writer.Line($"if (item.IsDefault) item = {codec.Root.Name}.Empty;");
        code.Write(writer, codec.Root, "item");
        writer.Close().Line();

        writer.Open($"public override {value.Type} Read(ref global::Scuttlegen.Wire.CborReader reader)");
        if (mayBeDefault) writer.Line("RefuseNull(ref reader);");
        writer.Line($"return {code.Read(codec.Root)};").Close();
        if (value is { HasOrder: true, BytesAscend: false }) EmitOrder(writer, value);
        writer.Close();
    }

    private static void EmitOrder(IndentedWriter writer, ValueModel value)
    {
        writer.Line().Open($"protected override int CompareParts({value.Type} x, {value.Type} y)").Line("int order;");
        foreach (var path in value.ComparedParts) writer.Line($"if ((order = ComparePart(x{path}, y{path})) != 0) return order;");
        writer.Line("return 0;").Close();
    }

    private static string ShortHash(string text) => StableHash.Of([text]).Substring(0, 16);
}
