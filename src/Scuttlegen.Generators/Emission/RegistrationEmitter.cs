using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the methods that register a store for dependency injection.</summary>
internal static class RegistrationEmitter
{
    private const string Services = "global::Microsoft.Extensions.DependencyInjection.IServiceCollection";
    private const string Options = "global::Scuttlegen.StoreOptions";

    private static readonly Form WithServices = new(
        Parameter: $"global::System.Func<global::System.IServiceProvider, {Options}, {Options}>? configure = null",
        Purpose: "Sets the options. It can use the application's services.",
        ConfigureArgument: "configure");

    private static readonly Form Short = new(
        Parameter: $"global::System.Func<{Options}, {Options}> configure",
        Purpose: "Sets the options, as in <c>OpenAsync</c>.",
        ConfigureArgument: "configure is null ? null : (_, options) => configure(options)");

    public static string Emit(RegistrationModel store)
    {
        var writer = Boilerplate.BeginFile("");
        if (store.Namespace.Length > 0) writer.Open($"namespace {store.Namespace}");
        writer.Line($"/// <summary>Registers {CrefOf(store)} for dependency injection.</summary>")
            .Line(Boilerplate.GeneratedFor(store.Marks))
            .Open($"{(store.IsPublic ? "public" : "internal")} static class {store.Name}ServiceCollectionExtensions");
        EmitMethod(writer, store, WithServices, isKeyed: false);
        EmitMethod(writer.Line(), store, Short, isKeyed: false);
        EmitMethod(writer.Line(), store, WithServices, isKeyed: true);
        EmitMethod(writer.Line(), store, Short, isKeyed: true);
        writer.Close();
        if (store.Namespace.Length > 0) writer.Close();
        return writer.ToString();
    }

    private static void EmitMethod(IndentedWriter writer, RegistrationModel store, Form form, bool isKeyed)
    {
        var key = isKeyed ? "serviceKey ?? throw new global::System.ArgumentNullException(nameof(serviceKey))" : "null";
        writer.Line("/// <summary>")
            .Line(isKeyed ? KeyedSummaryOf(store) : SummaryOf(store))
            .Line("/// </summary>")
            .Line("/// <param name=\"services\">The services of the application.</param>");
        if (isKeyed) writer.Line("/// <param name=\"serviceKey\">The key.</param>");
        writer.Line($"/// <param name=\"configure\">{form.Purpose}</param>")
            .Line("/// <returns><paramref name=\"services\"/>.</returns>")
            .Line($"public static {Services} {(isKeyed ? "AddKeyed" : "Add")}{store.Name}(")
            .Indent()
            .Line($"this {Services} services,");
        if (isKeyed) writer.Line("object serviceKey,");
        writer.Line($"{form.Parameter}) =>")
            .Line($"global::Scuttlegen.Runtime.StoreServiceCollectionExtensions.AddGossipStore<{store.Type}>(")
            .Indent()
            .Line($"services, {key}, {form.ConfigureArgument}, {store.Type}.OpenAsync);")
            .Unindent()
            .Unindent();
    }

    private static string SummaryOf(RegistrationModel store) =>
        $"/// Registers {CrefOf(store)} as a singleton. The host opens it when it starts and closes it after its services have stopped.\n"
        + "/// Each room has one store, however often it is registered.";

    private static string KeyedSummaryOf(RegistrationModel store) =>
        $"/// Registers {CrefOf(store)} under a key: one store for each key, to be injected with <c>[FromKeyedServices(key)]</c>.";

    private static string CrefOf(RegistrationModel store) => $"<see cref=\"{store.Type}\"/>";

    /// <summary>The texts in which two overloads differ.</summary>
    private sealed record Form(string Parameter, string Purpose, string ConfigureArgument);
}
