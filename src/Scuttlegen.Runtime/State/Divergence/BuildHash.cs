using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// A hash of the code that computes a store's state. A saved state is used again only if this hash is still the same. It is SHA-256 over
/// the store's <see cref="ReplayTable{TState}.Contract"/>, the code that reducers, guards and verifiers reach in the store's own assembly,
/// and the module version ids of all assemblies that this assembly references directly or indirectly. Assemblies of the .NET platform are
/// left out. With Native AOT, one hash of the whole program takes the place of these ids.
/// </summary>
/// <remarks>
/// Unlike the <see cref="Fingerprint"/>, the hash does not change if a rebuild changes only other code of the store's assembly.
/// </remarks>
internal static class BuildHash
{
    // Finding them takes milliseconds in a browser, which may open a thousand rooms.
    private static readonly ConditionalWeakTable<Assembly, SortedSet<string>?> Libraries = [];

    /// <returns>
    /// The hash; <see langword="null"/> if the generator did not hash the code, or if the referenced assemblies cannot be listed.
    /// </returns>
    public static ChainHash? Of<TState>(ReplayTable<TState> table)
    {
        if (table.Rules.Length == 0 || Libraries.GetValue(table.GetType().Assembly, FindLibraries) is not { } libraries) return null;
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(4);
        writer.WriteString("scuttlegen build 1");
        writer.WriteString(table.Contract);
        writer.WriteString(table.Rules);
        writer.WriteArrayHeader(libraries.Count);
        foreach (var library in libraries) writer.WriteString(library);
        return new ChainHash(SHA256.HashData(writer.Written));
    }

    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "Trimming removes only references that no code uses.")]
    private static SortedSet<string>? FindLibraries(Assembly store)
    {
        // Scuttlegen.Runtime.targets compiles this value into a program that is published with Native AOT.
        if (AppContext.GetData("Scuttlegen.NativeProgram") is string program) return new(StringComparer.Ordinal) { program };

        var libraries = new SortedSet<string>(StringComparer.Ordinal);
        var next = new Stack<Assembly>([store]);
        var seen = new HashSet<string>(StringComparer.Ordinal);
        try
        {
            while (next.TryPop(out var assembly))
            {
                foreach (var name in assembly.GetReferencedAssemblies())
                {
                    if (IsPlatform(name) || !seen.Add(name.FullName)) continue;
                    var library = Assembly.Load(name);
                    libraries.Add($"{name.Name} {library.ManifestModule.ModuleVersionId}");
                    next.Push(library);
                }
            }
        }
        catch (Exception exception) when (exception is PlatformNotSupportedException or IOException or BadImageFormatException)
        {
            // The application was compiled ahead of time, or a referenced library is missing. Then there is no hash. Do not throw, because
            // the application can run without that library as long as no code needs it.
            return null;
        }

        return libraries;
    }

    /// <summary>
    /// Whether an assembly belongs to the .NET platform. The hash leaves out these assemblies, because reducers without warnings
    /// give the same states on all its versions. Other libraries may also have names such as <c>System.*</c>. So the assembly must have the
    /// public key token of one of the platform's keys.
    /// </summary>
    internal static bool IsPlatform(AssemblyName assembly) =>
        (assembly.Name is "mscorlib" or "netstandard" or "System"
            || assembly.Name!.StartsWith("System.", StringComparison.Ordinal)
            || assembly.Name.StartsWith("Microsoft.", StringComparison.Ordinal))
        && Convert.ToHexStringLower(assembly.GetPublicKeyToken() ?? [])
            is "7cec85d7bea7798e" or "b03f5f7f11d50a3a" or "b77a5c561934e089" or "cc7b13ffcd2ddd51" or "adb9793829ddae60";
}
