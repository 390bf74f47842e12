using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the class that holds a right whose roles another generator declares.</summary>
internal static class LateRightEmitter
{
    public static string Emit(LateRight right)
    {
        var writer = Boilerplate.Begin(right.Declaration);
        writer.Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Open($"internal static class {right.Class}")
            .Line($"public static readonly {right.Attribute} Value = new({right.Arguments});")
            .Close();
        return Boilerplate.End(writer, right.Declaration);
    }
}
