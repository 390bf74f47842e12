using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Prints the dispatch methods of a store. It implements an empty interface for each action, and a few generic methods extend these
/// interfaces. A constraint on the action could not do that, because actions may come from other assemblies. Overloads for each action
/// would make the time of a build grow with the square of their number.
/// </summary>
internal static class DispatchEmitter
{
    public const string Calls = "GossipCalls";

    private const string Action = "TAction";
    private const string Group = "global::System.Collections.Generic.IEnumerable<global::Scuttlegen.IGossipAction>";
    private const string Unmet = "SupportedAction";
    private const string Compiler = "global::System.Runtime.CompilerServices";

    // In the caller, the action's type is known, so its index becomes a constant.
    private const string Inlined = $"[{Compiler}.MethodImpl({Compiler}.MethodImplOptions.AggressiveInlining)]";

    /// <summary>The interfaces of the store's class, each after a comma.</summary>
    public static string InterfacesOf(StoreBinding binding) => string.Concat(
        KindsOf(binding).Select(kind => $",\n    {InterfaceOf(binding.Store, DispatchMethods.ModeOf(kind))}<{kind.Action.Type}>"));

    /// <summary>Prints the members of the store.</summary>
    public static void EmitMembers(IndentedWriter writer, StoreBinding binding)
    {
        foreach (var mode in ModesOf(binding))
        {
            writer.Line()
                .Line($"/// <summary>Says that <typeparamref name=\"{Action}\"/> is an action of this store.</summary>")
                .Line(Boilerplate.Hidden)
                .Line($"public interface {NameOf(mode)}<in {Action}> {{ }}");
        }

        EmitOwnMethods(writer, binding);
        EmitOverloads(writer, binding);
        EmitCalls(writer, binding);
    }

    public static string NameOf(DispatchMode mode) => $"IDispatches{mode}";

    /// <summary>
    /// A call without a receiver finds no extension method, so the class has methods of its own. They accept the actions of any store:
    /// <see cref="Usage.UnreducedDispatchAnalyzer"/> reports the wrong ones.
    /// </summary>
    private static void EmitOwnMethods(IndentedWriter writer, StoreBinding binding)
    {
        var access = binding.Store.DispatchClass is null ? "public" : "private";
        foreach (var (_, method) in MethodsOf(binding).Where(static pair => pair.Mode == DispatchMode.Gossiped))
        {
            writer.Line()
                .Line(method.Documentation)
                .Line($"{access} {method.Result} {method.Name}<{Action}>({method.Parameters})")
                .Line($"    where {Action} : global::Scuttlegen.IGossipAction => "
                    + $"{method.Target}({Calls}.KindOf<{Action}>(), {method.Arguments});");
        }

        // A generic method hides those of the base class even if an argument breaks its constraint. So these are repeated here.
        var forGroups = new DispatchMethods(binding.Store, Group).Of(DispatchMode.Gossiped)
            .Where(static method => !method.Arguments.EndsWith("out _", StringComparison.Ordinal));
        foreach (var method in forGroups)
        {
            writer.Line()
                .Line("/// <summary>The same as the method of the base class, for several actions as one update.</summary>")
                .Line($"{access} new {method.Result} {method.Name}({method.Parameters.Replace(" action", " actions")}) =>")
                .Line($"    base.{method.Name}({method.Arguments.Replace("action", "actions")});");
        }
    }

    /// <summary>The few actions that the class's generic methods do not take have overloads.</summary>
    private static void EmitOverloads(IndentedWriter writer, StoreBinding binding)
    {
        var store = binding.Store;
        foreach (var (kind, index) in binding.Kinds.Concat(binding.LocalKinds).Select(static (kind, index) => (kind, index)))
        {
            var (action, mode) = (kind.Action, DispatchMethods.ModeOf(kind));
            if (mode == DispatchMode.Gossiped && HasInterface(action)) continue;
            var access = HasInterface(action) && store.DispatchClass is not null ? "private"
                : action.IsPublic || !store.IsPublic ? "public"
                : "internal";
            foreach (var method in new DispatchMethods(store, action.Type).Of(mode))
            {
                writer.Line().Line(method.Documentation);
                foreach (var mark in action.Marks) writer.Line(mark);
                writer.Line($"{access} {method.Result} {method.Name}({method.Parameters}) =>")
                    .Line($"    {method.Target}({Extraction.Defaults.Literal(index)}, {method.Arguments});");
            }
        }
    }

    /// <summary>Extension methods cannot call the protected members of the store, but this nested class can.</summary>
    private static void EmitCalls(IndentedWriter writer, StoreBinding binding)
    {
        var types = binding.Kinds.Concat(binding.LocalKinds)
            .Select(static kind => HasInterface(kind.Action) ? $"typeof({kind.Action.Type})" : "null");
        writer.Line()
            .Line(Boilerplate.GeneratedCode)
            .Line(Boilerplate.Hidden)
            .Open($"internal static class {Calls}")
            .Line($"private static readonly global::System.Type?[] Types = [{string.Join(", ", types)}];");
        foreach (var (mode, method) in MethodsOf(binding))
        {
            writer.Line()
                .Line(Inlined)
                .Line($"public static {method.Result} {method.Name}{mode}<{Action}>({binding.Store.Type} store, {method.Parameters})")
                .Line($"    where {Action} : notnull => store.{method.Target}(Kind<{Action}>.Index, {method.Arguments});");
        }

        // An object of a derived type counts as an action of its base type.
        writer.Line().Line($$"""
            public static int KindOf<{{Action}}>() => Kind<{{Action}}>.Index >= 0
                ? Kind<{{Action}}>.Index
                : throw new global::System.ArgumentException($"No reducer of this store takes '{typeof({{Action}})}'.");

            private static int IndexOf(global::System.Type? type) =>
                type is null ? -1 : global::System.Array.IndexOf(Types, type) is >= 0 and var index ? index : IndexOf(type.BaseType);

            private static class Kind<{{Action}}>
            {
                public static readonly int Index = IndexOf(typeof({{Action}}));
            }
            """).Close();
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
        binding.Kinds.Concat(binding.LocalKinds).Where(static kind => HasInterface(kind.Action));

    /// <summary>Only obsolete code can name an action whose use is an error, so no base list can.</summary>
    private static bool HasInterface(ActionFacts action) => action.Marks.Count == 0;

    private static IEnumerable<DispatchMode> ModesOf(StoreBinding binding) =>
        KindsOf(binding).Select(DispatchMethods.ModeOf).Distinct().OrderBy(static mode => mode);

    private static IEnumerable<(DispatchMode Mode, DispatchMethod Method)> MethodsOf(StoreBinding binding) =>
        from mode in ModesOf(binding)
        from method in new DispatchMethods(binding.Store, Action).Of(mode)
        select (mode, method);

    private static string InterfaceOf(StoreModel store, DispatchMode mode) => $"{store.Type}.{NameOf(mode)}";
}
