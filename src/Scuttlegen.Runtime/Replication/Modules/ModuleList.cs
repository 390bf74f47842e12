using System.Collections;

namespace Scuttlegen.Gossip;

/// <summary>
/// The modules of a peer, in the order in which they are called. No module adds itself: the replica's constructor lists those of every
/// peer, and <c>StoreFeatures</c> the optional ones.
/// </summary>
internal sealed class ModuleList : IReadOnlyCollection<Module>
{
    private readonly List<Module> _modules = [];

    public int Count => _modules.Count;

    public bool IsAnyConverging => _modules.Exists(static module => module.IsConverging);

    /// <summary>Appends modules. A <see langword="null"/> stands for a module that this peer does not need.</summary>
    public void Add(params ReadOnlySpan<Module?> modules)
    {
        foreach (var module in modules)
        {
            if (module is not null) _modules.Add(module);
        }
    }

    /// <summary>Returns a module that is added on first use.</summary>
    public T GetOrAdd<T>(Func<T> create)
        where T : Module
    {
        if (_modules.Find(static module => module is T) is not T found) _modules.Add(found = create());
        return found;
    }

    /// <summary>Removes a module of <see cref="GetOrAdd"/> after its last use.</summary>
    public bool Remove(Module module) => _modules.Remove(module);

    public List<Module>.Enumerator GetEnumerator() => _modules.GetEnumerator();

    IEnumerator<Module> IEnumerable<Module>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
