using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the methods that register a store for dependency injection.</summary>
internal static class RegistrationEmitter
{
    private const string Services = "global::Microsoft.Extensions.DependencyInjection.IServiceCollection";
    private const string Descriptors =
        "global::System.Collections.Generic.IList<global::Microsoft.Extensions.DependencyInjection.ServiceDescriptor>";

    private const string Options = "global::Scuttlegen.StoreOptions";

    private static readonly Form WithServices = new(
        Receiver: Services,
        Parameter: $"global::System.Func<global::System.IServiceProvider, {Options}, {Options}>? configure = null",
        Purpose: "Sets the options. It can use the application's services.",
        ServicesArgument: "services",
        ConfigureArgument: "configure");

    private static readonly Form Short = new(
        Receiver: Descriptors,
        Parameter: $"global::System.Func<{Options}, {Options}>? configure",
        Purpose: "Sets the options, as in <c>OpenAsync</c>.",
        ServicesArgument: $"({Services})services",
        ConfigureArgument: "configure is null ? null : (_, options) => configure(options)");

    public static string Emit(RegistrationModel store)
    {
        var writer = Boilerplate.BeginFile("");
        if (store.Namespace.Length > 0) writer.Open($"namespace {store.Namespace}");
        OpenClass(writer, store, store.Name + "ServiceCollectionExtensions");
        EmitMethod(writer, store, WithServices, isKeyed: false);
        EmitMethod(writer.Line(), store, WithServices, isKeyed: true);
        writer.Close();
        if (store.Namespace.Length > 0) writer.Close();

        EmitShortForms(writer.Line(), store);
        return writer.ToString();
    }

    /// <summary>
    /// These overloads must take no call from another method, also in projects that the generator does not see. The compiler searches the
    /// package's import last, and there it prefers any method of <c>IServiceCollection</c> to one of a list.
    /// </summary>
    private static void EmitShortForms(IndentedWriter writer, RegistrationModel store)
    {
        OpenClass(writer.Open("namespace Scuttlegen.Extensions"), store, store.ShortFormClass);
        if (!store.HasOwnShortForm) EmitMethod(writer, store, Short, isKeyed: false);
        if (!store.HasOwnKeyedShortForm) EmitMethod(writer.Line(), store, Short, isKeyed: true);
        writer.Close().Close();
    }

    private static void OpenClass(IndentedWriter writer, RegistrationModel store, string name) => writer
        .Line($"/// <summary>Registers {CrefOf(store)} for dependency injection.</summary>")
        .Line(Boilerplate.GeneratedFor(store.Marks))
        .Open($"{(store.IsPublic ? "public" : "internal")} static class {name}");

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
            .Line($"this {form.Receiver} services,");
        if (isKeyed) writer.Line("object serviceKey,");
        writer.Line($"{form.Parameter}) =>")
            .Line($"global::Scuttlegen.Runtime.StoreServiceCollectionExtensions.AddGossipStore<{store.Type}>(")
            .Indent()
            .Line($"{form.ServicesArgument}, {key}, {form.ConfigureArgument}, {store.Type}.OpenAsync);")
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
    private sealed record Form(string Receiver, string Parameter, string Purpose, string ServicesArgument, string ConfigureArgument);
}
