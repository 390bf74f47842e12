using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints a store: how it is opened, its dispatch methods, and its replay table.</summary>
internal static class StoreEmitter
{
    private const string Options = "global::Scuttlegen.StoreOptions";
    private const string Token = "global::System.Threading.CancellationToken";
    private const string ValueTask = "global::System.Threading.Tasks.ValueTask";

    public static string Emit(StoreBinding binding)
    {
        var store = binding.Store;
        var interfaces = TableSource(store) + DispatchEmitter.InterfacesOf(binding);
        var writer = Boilerplate.Begin(store.Declaration, $"global::Scuttlegen.Store<{store.State.Name}>, {interfaces}");
        EmitOpening(writer, store);
        DispatchEmitter.EmitMembers(writer, binding);
        writer.Line();
        TableEmitter.Emit(writer, binding);
        return Boilerplate.End(writer, store.Declaration);
    }

    private static void EmitOpening(IndentedWriter writer, StoreModel store)
    {
        var open = $"global::Scuttlegen.Runtime.OpenStore<{store.State.Name}>";
        writer.Line(Boilerplate.GeneratedCode)
            .Line($"private {store.Identifier}({open} open)")
            .Indent()
            .Line(": base(open)")
            .Unindent()
            .Line("{")
            .Line("}")
            .Line()
            .Line("/// <summary>Opens the store: loads its log, and connects to the peers of its room.</summary>")
            .Line("/// <param name=\"configure\">Sets the options, for example <c>o =&gt; o with { Room = \"kitchen\" }</c>. By default, the store is in memory and has no peers.</param>")
            .Line("/// <param name=\"cancellationToken\">Cancels the opening.</param>")
            .Line("/// <exception cref=\"global::System.OperationCanceledException\"><paramref name=\"cancellationToken\"/> was canceled.</exception>")
            .Line(Boilerplate.GeneratedCode)
            .Line($"public static async {ValueTask}<{store.Type}> OpenAsync(")
            .Indent()
            .Line($"global::System.Func<{Options}, {Options}>? configure = null,")
            .Line($"{Token} cancellationToken = default)")
            .Unindent()
            .Open()
            .Line($"var open = await {open}.OpenAsync(new {store.TableClass}(), configure, cancellationToken).ConfigureAwait(false);")
            .Line($"return new {store.Type}(open);")
            .Close()
            .Line()
            .Line(Boilerplate.GeneratedCode)
            .Line($"static global::Scuttlegen.Runtime.ReplayTable<{store.State.Name}> {TableSource(store)}.CreateTable() => new {store.TableClass}();");
    }

    private static string TableSource(StoreModel store) => $"global::Scuttlegen.Runtime.ITableSource<{store.State.Name}>";
}
