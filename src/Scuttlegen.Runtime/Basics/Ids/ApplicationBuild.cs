using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Identifies a build of an application. If <see cref="StoreOptions.Build"/> is set, a peer tells its build to the other peers.
/// </summary>
/// <param name="Name">The application's name, at most 64 characters.</param>
/// <param name="Version">The version, at most 64 characters in any format; <see langword="null"/> if there is none.</param>
public sealed record ApplicationBuild(string Name, string? Version = null)
{
    internal const int MaxLength = HeartbeatMessage.MaxNameLength;

    /// <summary>The name, followed by a space and the version if there is one.</summary>
    public override string ToString() => Version is null ? Name : $"{Name} {Version}";
}
