using System.Reflection;
using Mono.Cecil;

namespace Scuttlegen.Rooms.Tests.Databases;

/// <summary>
/// The packages are compiled against EF Core 10, because MariaDB has no newer provider. Other applications bring version 11.
/// <c>eng/check-platforms.sh</c> runs these tests with version 11. They also cover code that no other test reaches.
/// </summary>
public sealed class BinaryCompatibilityTests
{
    private static IEnumerable<string> Packages => Directory.GetFiles(AppContext.BaseDirectory)
        .Where(static file => Path.GetFileName(file).Split('.') is ["Scuttlegen", not "TestHelpers", "dll"]);

    [Fact]
    public void The_requested_version_of_EF_Core_is_loaded() =>
        Assert.Equal(Environment.GetEnvironmentVariable("SCUTTLEGEN_EF_CORE") ?? "10", $"{EfCore.Version}");

    [Fact]
    public void All_types_and_members_that_the_packages_use_exist()
    {
        Assert.Contains("Scuttlegen.EntityFrameworkCore.dll", Packages.Select(Path.GetFileName));
        using var libraries = new LoadedLibraries();
        var missing = new List<string>();
        foreach (var file in Packages)
        {
            using var module = ModuleDefinition.ReadModule(file, new ReaderParameters { AssemblyResolver = libraries });

            // The runtime provides the methods of arrays.
            var used = module.GetMemberReferences().Where(static member => !member.DeclaringType.IsArray);
            missing.AddRange(used.Concat(module.GetTypeReferences()).Where(static member => member.Resolve() is null)
                .Select(member => $"{module.Name}: {member}"));
        }

        Assert.True(missing.Count == 0, string.Join('\n', missing));
    }

    // If a library changes the signature of a virtual method, our method is no longer called, and nothing throws.
    [Fact]
    public void All_types_load_and_their_methods_still_override()
    {
        const BindingFlags declared = BindingFlags.DeclaredOnly | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        var types = Packages.SelectMany(static file => Assembly.Load(AssemblyName.GetAssemblyName(file)).GetTypes());
        var methods = types.Where(static type => !type.IsInterface).SelectMany(static type => type.GetMethods(declared));

        Assert.Empty(methods.Where(static method => method.IsVirtual && HasLostItsBase(method))
            .Select(static method => $"{method.DeclaringType}.{method.Name}"));
    }

    private static bool HasLostItsBase(MethodInfo method)
    {
        var type = method.DeclaringType!;
        if (!method.Attributes.HasFlag(System.Reflection.MethodAttributes.NewSlot)) return method.GetBaseDefinition() == method;
        return method.IsFinal && !type.GetInterfaces().Any(contract => type.GetInterfaceMap(contract).TargetMethods.Contains(method));
    }

    /// <summary>Reads the files that the runtime chooses for this process.</summary>
    private sealed class LoadedLibraries : IAssemblyResolver
    {
        private readonly Dictionary<string, AssemblyDefinition> _read = [];

        public AssemblyDefinition Resolve(AssemblyNameReference name) => Resolve(name, new ReaderParameters { AssemblyResolver = this });

        public AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) =>
            _read.GetValueOrDefault(name.Name)
            ?? (_read[name.Name] = AssemblyDefinition.ReadAssembly(Assembly.Load(name.FullName).Location, parameters));

        public void Dispose()
        {
            foreach (var library in _read.Values) library.Dispose();
        }
    }
}
