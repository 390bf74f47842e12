using System.Reflection;
using System.Runtime.Loader;

namespace Scuttlegen.Releases.Tests;

/// <summary>The program of the last release, with its own assemblies of Scuttlegen. Those of other libraries are shared.</summary>
internal sealed class LastRelease : AssemblyLoadContext
{
    private static readonly LastRelease Loaded = new();

    private readonly string _folder = new Release(Release.Versions.Last()).PathOf("peer");

    /// <summary>Creates an instance of the class that the release has in place of <typeparamref name="T"/>.</summary>
    public static dynamic Create<T>(params object?[] arguments)
    {
        var assembly = Loaded.LoadFromAssemblyName(new AssemblyName(typeof(T).Assembly.GetName().Name!));
        return Activator.CreateInstance(assembly.GetType(typeof(T).FullName!, throwOnError: true)!, arguments)!;
    }

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        var path = Path.Combine(_folder, assemblyName.Name + ".dll");
        if (File.Exists(path)) return LoadFromAssemblyPath(path);
        return assemblyName.Name!.StartsWith("Scuttlegen", StringComparison.Ordinal)
            ? throw new FileNotFoundException($"The release has no {assemblyName.Name}.", path)
            : null;
    }
}
