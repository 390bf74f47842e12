using System.Collections.Immutable;
using System.Reflection;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Tests;

/// <summary>The reference assemblies of .NET that this project was built with, for compilations inside tests.</summary>
internal static class SdkReferences
{
    public static ImmutableArray<MetadataReference> All { get; } =
    [
        .. typeof(SdkReferences).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Where(static entry => entry.Key == nameof(SdkReferences))
            .SelectMany(static entry => Directory.GetFiles(entry.Value!, "*.dll"))
            .Order(StringComparer.Ordinal)
            .Select(static path => MetadataReference.CreateFromFile(path)),
    ];
}
