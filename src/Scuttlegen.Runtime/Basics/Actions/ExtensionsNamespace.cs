namespace Scuttlegen.Extensions;

/// <summary>Check level 0.8 imports this namespace. It must exist also in a project that has no other package than the runtime.</summary>
internal static class ExtensionsNamespace;
