using Scuttlegen.Gossip;

namespace Scuttlegen.Tests;

internal static class ModuleExtensions
{
    /// <summary>Adds a module to a replica that a test has made, and returns it.</summary>
    public static TModule With<TState, TModule>(this Replica<TState> replica, TModule module)
        where TModule : Module
    {
        replica.Context.Modules.Add(module);
        return module;
    }
}
