using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Prints the members that a store lacks because of an error.</summary>
internal static class StoreOutlineEmitter
{
    private const string Runtime = "global::Scuttlegen.Runtime";
    private const string Options = "global::Scuttlegen.StoreOptions";
    private const string StandIn = "ScuttlegenOutline";

    public static string Emit(StoreOutline store)
    {
        var bases = $"global::Scuttlegen.Store<{store.State}>, {Runtime}.ITableSource<{store.State}>";
        var writer = Boilerplate.Begin(store.Declaration, store.CanDerive ? bases : null).Line(Reasons.Declare(store.Reason)).Line();
        if (store.CanDerive)
        {
            EmitOpening(writer, store, store.Type);
            EmitMembers(writer, store, TypeNames.Escape(store.NameParts[store.NameParts.Count - 1]));
        }
        else
        {
            EmitOpening(writer, store, StandIn);
            EmitMembers(writer.Open($"public sealed class {StandIn} : {bases}"), store, StandIn);
            writer.Close();
        }

        return Boilerplate.End(writer, store.Declaration);
    }

    /// <summary>Keeps a store that lacks some of its rules from opening, and adds the methods for its missing actions.</summary>
    public static string Emit(IncompleteStore incomplete)
    {
        var store = incomplete.Store;
        var reason = $"The store '{store.StoreName}' was built despite an error, so it lacks some of its rules. {incomplete.Reason}";
        var writer = Boilerplate.Begin(store.Declaration).Open($"private sealed partial class {store.TableClass}");
        writer.Line($"public {store.TableClass}() => {Reasons.Throw(reason)}").Close();

        foreach (var action in incomplete.Missing)
        {
            foreach (var method in new DispatchMethods(store, action.Type).Of(DispatchMode.Gossiped))
                Emit(writer, method, action.IsPublic, Reasons.Throw(reason));
        }

        return Boilerplate.End(writer, store.Declaration);
    }

    private static void EmitOpening(IndentedWriter writer, StoreOutline store, string result)
    {
        if (store.TakenNames.Contains("OpenAsync")) return;

        writer.Line("/// <summary>Opens the store, once the error in its declaration is corrected.</summary>")
            .Line($"public static global::System.Threading.Tasks.ValueTask<{result}> OpenAsync(")
            .Line($"    global::System.Func<{Options}, {Options}>? configure = null,")
            .Line($"    global::System.Threading.CancellationToken cancellationToken = default) => {Reasons.Throw(store.Reason)}")
            .Line();
    }

    // It is not known which actions the store will have, so its methods take any.
    private static void EmitMembers(IndentedWriter writer, StoreOutline store, string className)
    {
        var refusal = Reasons.Throw(store.Reason);
        writer.Line($"private {className}({Runtime}.OpenStore<{store.State}> open) : base(open) {{ }}")
            .Line()
            .Line($"static {Runtime}.ReplayTable<{store.State}> {Runtime}.ITableSource<{store.State}>.CreateTable() => {refusal}");

        var methods = new DispatchMethods(store.State, declaresCanDispatch: false, "TAction").Of(DispatchMode.Gossiped);
        foreach (var method in methods.Where(method => !store.TakenNames.Contains(method.Name)))
            Emit(writer, method with { Name = method.Name + "<TAction>" }, store.IsStatePublic, refusal);
    }

    private static void Emit(IndentedWriter writer, DispatchMethod method, bool isPublic, string refusal) => writer
        .Line()
        .Line(method.Documentation)
        .Line($"{(isPublic ? "public" : "internal")} {method.Result} {method.Name}({method.Parameters}) => {refusal}");
}
