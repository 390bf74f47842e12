using System.Reflection;
using System.Runtime.Loader;

namespace Scuttlegen.Releases.Tests;

/// <summary>The assemblies of a release, beside those of this version. Those of other libraries are shared.</summary>
internal sealed class ReleasedAssemblies(Release release) : AssemblyLoadContext
{
    private readonly string _folder = release.PathOf("peer");

    /// <summary>The type that the release has in place of one of this version.</summary>
    public Type TypeOf(Type present) => present.IsConstructedGenericType
        ? TypeOf(present.GetGenericTypeDefinition()).MakeGenericType([.. present.GenericTypeArguments.Select(TypeOf)])
        : LoadFromAssemblyName(new AssemblyName(present.Assembly.GetName().Name!)).GetType(present.FullName!, throwOnError: true)!;

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        var path = Path.Combine(_folder, assemblyName.Name + ".dll");
        if (File.Exists(path)) return LoadFromAssemblyPath(path);
        return assemblyName.Name!.StartsWith("Scuttlegen", StringComparison.Ordinal)
            ? throw new FileNotFoundException($"The release has no {assemblyName.Name}.", path)
            : null;
    }
}
