using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Prints the methods that register a store for dependency injection.</summary>
internal static class RegistrationEmitter
{
    private const string Services = "global::Microsoft.Extensions.DependencyInjection.IServiceCollection";
    private const string Options = "global::Scuttlegen.StoreOptions";
    private const string Configure = $"global::System.Func<global::System.IServiceProvider, {Options}, {Options}>? configure = null) =>";

    public static string Emit(RegistrationModel store)
    {
        var access = store.IsPublic ? "public" : "internal";
        var cref = $"<see cref=\"{store.Type}\"/>";
        var writer = Boilerplate.BeginFile(store.Namespace)
            .Line($"/// <summary>Registers {cref} for dependency injection.</summary>")
            .Line(Boilerplate.GeneratedFor(store.Marks))
            .Open($"{access} static class {store.Name}ServiceCollectionExtensions")
            .Line("/// <summary>")
            .Line($"/// Registers {cref} as a singleton. The host opens it when it starts and closes it after its services have stopped.")
            .Line("/// Each room has one store, however often it is registered.")
            .Line("/// </summary>");
        EmitMethod(writer, store, "Add" + store.Name, isKeyed: false);

        writer.Line()
            .Line($"/// <summary>Registers {cref} under a key: one store for each key, to be injected with <c>[FromKeyedServices(key)]</c>.</summary>");
        EmitMethod(writer, store, "AddKeyed" + store.Name, isKeyed: true);
        return writer.Close().ToString();
    }

    private static void EmitMethod(IndentedWriter writer, RegistrationModel store, string name, bool isKeyed)
    {
        writer.Line("/// <param name=\"services\">The services of the application.</param>");
        if (isKeyed) writer.Line("/// <param name=\"serviceKey\">The key.</param>");
        writer.Line("/// <param name=\"configure\">Sets the options. It can use the application's services.</param>")
            .Line("/// <returns><paramref name=\"services\"/>.</returns>")
            .Line($"public static {Services} {name}(")
            .Indent()
            .Line($"this {Services} services,");
        if (isKeyed) writer.Line("object serviceKey,");
        writer.Line(Configure)
            .Line($"global::Scuttlegen.Runtime.StoreServiceCollectionExtensions.AddGossipStore<{store.Type}>(")
            .Indent()
            .Line($"services, {(isKeyed ? "serviceKey ?? throw new global::System.ArgumentNullException(nameof(serviceKey))" : "null")}, configure, {store.Type}.OpenAsync);")
            .Unindent()
            .Unindent();
    }
}
