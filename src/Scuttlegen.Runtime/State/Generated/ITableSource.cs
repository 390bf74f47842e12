using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>
/// Gives out the replay table of a generated store, so that <c>Scuttlegen.Testing</c> can simulate peers of that store. Every generated
/// store implements this interface.
/// </summary>
/// <typeparam name="TState">The root state.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ITableSource<TState>
{
    /// <summary>Creates the store's replay table.</summary>
    static abstract ReplayTable<TState> CreateTable();
}
