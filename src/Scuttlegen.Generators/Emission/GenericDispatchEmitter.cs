using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Prints the dispatch methods of a store with <c>GenericDispatch</c>. The store implements an empty interface for each action, and the
/// methods extend these interfaces. A constraint on the action could not do that, because actions may come from other assemblies.
/// </summary>
internal static class GenericDispatchEmitter
{
    private const string Action = "TAction";
    private const string Calls = "GossipCalls";
    private const string Unmet = "SupportedAction";
    private const string Compiler = "global::System.Runtime.CompilerServices";

    // In the caller, the action's type is known, so its index becomes a constant.
    private const string Inlined = $"[{Compiler}.MethodImpl({Compiler}.MethodImplOptions.AggressiveInlining)]";

    /// <summary>An action whose use is an error keeps its overloads, because only obsolete code can name it.</summary>
    public static bool Serves(StoreModel store, ActionFacts action) => store.DispatchClass is not null && action.Marks.Count == 0;

    /// <summary>The interfaces of the store's class, each after a comma.</summary>
    public static string InterfacesOf(StoreBinding binding) => string.Concat(
        KindsOf(binding).Select(kind => $",\n    {InterfaceOf(binding.Store, DispatchMethods.ModeOf(kind))}<{kind.Action.Type}>"));

    /// <summary>Prints the members that the extension methods need in the store.</summary>
    public static void EmitMembers(IndentedWriter writer, StoreBinding binding)
    {
        var store = binding.Store;
        if (store.DispatchClass is null) return;
        foreach (var mode in ModesOf(binding))
        {
            writer.Line()
                .Line($"/// <summary>Says that <typeparamref name=\"{Action}\"/> is an action of this store.</summary>")
                .Line(Boilerplate.Hidden)
                .Line($"public interface {NameOf(mode)}<{Action}> {{ }}");
        }

        var types = binding.Kinds.Concat(binding.LocalKinds)
            .Select(kind => Serves(store, kind.Action) ? $"typeof({kind.Action.Type})" : "null");
        writer.Line()
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Open($"internal static class {Calls}")
            .Line($"private static readonly global::System.Type?[] Types = [{string.Join(", ", types)}];");
        foreach (var (mode, method) in MethodsOf(binding))
        {
            writer.Line()
                .Line(Inlined)
                .Line($"public static {method.Result} {method.Name}{mode}<{Action}>({store.Type} store, {method.Parameters})")
                .Line($"    where {Action} : notnull => store.{method.Target}(Kind<{Action}>.Index, {method.Arguments});");
        }

        writer.Line()
            .Open($"private static class Kind<{Action}>")
            .Line($"public static readonly int Index = global::System.Array.IndexOf(Types, typeof({Action}));")
            .Close()
            .Close();
    }

    /// <summary>The class is in the global namespace, so that calls need no using directive.</summary>
    public static string EmitExtensions(StoreBinding binding)
    {
        var store = binding.Store;
        var writer = Boilerplate.BeginFile("")
            .Line($"/// <summary>Dispatches the actions of <see cref=\"{store.Type}\"/>.</summary>")
            .Line(Boilerplate.GeneratedFor(store.Declaration.Marks))
            .Open($"{(store.IsPublic ? "public" : "internal")} static class {store.DispatchClass}");
        var isFirst = true;
        foreach (var (mode, method) in MethodsOf(binding))
        {
            if (!isFirst) writer.Line();
            isFirst = false;
            writer.Line(method.Documentation)
                .Line("/// <param name=\"store\">The store.</param>")
                .Line(Inlined)
                .Line(
                    $"public static {method.Result} {method.Name}<{Action}>(this {InterfaceOf(store, mode)}<{Action}> store, "
                    + $"{method.Parameters})")
                .Line($"    where {Action} : notnull => {store.Type}.{Calls}.{method.Name}{mode}<{Action}>(({store.Type})(object)store, "
                    + $"{method.Arguments.Replace(", out _", "")});");
        }

        EmitSignatures(writer, binding);
        return writer.Close().ToString();
    }

    /// <summary>
    /// An editor hides an extension method of an interface that the store implements more than once. It shows these twins instead.
    /// No action meets their constraint, so they take no call from another method.
    /// </summary>
    private static void EmitSignatures(IndentedWriter writer, StoreBinding binding)
    {
        var kinds = KindsOf(binding).ToLookup(DispatchMethods.ModeOf);
        var hidden = MethodsOf(binding)
            .Where(pair => kinds[pair.Mode].Count() > 1)
            .GroupBy(static pair => pair.Method.Name + pair.Method.Parameters, static (_, same) => same.First().Method)
            .ToList();
        if (hidden.Count == 0) return;

        foreach (var method in hidden)
        {
            writer.Line()
                .Line(method.Documentation)
                .Line("/// <param name=\"store\">The store.</param>")
                .Line($"public static {method.Result} {method.Name}<{Action}>(this {binding.Store.Type} store, {method.Parameters})")
                .Line($"    where {Action} : {Unmet} => throw new global::System.Diagnostics.UnreachableException();");
        }

        writer.Line()
            .Line("/// <summary>No action derives from this class. Methods that require it only show their signature in editors.</summary>")
            .Line(Boilerplate.Hidden)
            .Line($"public abstract class {Unmet} {{ private {Unmet}() {{ }} }}");
    }

    private static IEnumerable<KindBinding> KindsOf(StoreBinding binding) =>
        binding.Kinds.Concat(binding.LocalKinds).Where(kind => Serves(binding.Store, kind.Action));

    private static IEnumerable<DispatchMode> ModesOf(StoreBinding binding) =>
        KindsOf(binding).Select(DispatchMethods.ModeOf).Distinct().OrderBy(static mode => mode);

    private static IEnumerable<(DispatchMode Mode, DispatchMethod Method)> MethodsOf(StoreBinding binding) =>
        from mode in ModesOf(binding)
        from method in new DispatchMethods(binding.Store, Action, "an action").Of(mode, "its signer")
        select (mode, method);

    private static string NameOf(DispatchMode mode) => $"IDispatches{mode}";

    private static string InterfaceOf(StoreModel store, DispatchMode mode) => $"{store.Type}.{NameOf(mode)}";
}
