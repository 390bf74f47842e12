using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Prints a store's contract. It changes with each key in a reducer or an action, so it has a file of its own, and the store's file stays.
/// </summary>
internal static class ContractEmitter
{
    public static string Emit(StoreBinding binding)
    {
        var store = binding.Store;
        var lines = ContractText.LinesOf(binding);
        var writer = Boilerplate.Begin(store.Declaration)
            .Open($"private abstract partial class {store.TableClass}Code")
            .Line(HotReloadEmitter.Constant(binding, lines))
            .Line()
            .Line("public override string Contract =>")
            .Indent();
        for (var i = 0; i < lines.Length; i++) writer.Line(TableEmitter.Literal(lines[i] + "\n") + (i < lines.Length - 1 ? " +" : ";"));
        return Boilerplate.End(writer.Unindent().Close(), store.Declaration);
    }
}
