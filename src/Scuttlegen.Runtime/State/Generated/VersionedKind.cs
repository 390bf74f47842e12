using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>
/// Stands for the updates of one kind that were written by a range of versions of the application. Reducers and guards can be limited to
/// some versions. If a range has other reducers or guards for a kind than the running version, the replay table gives the updates of that
/// range a kind index of their own. This record describes such an index.
/// </summary>
/// <param name="Kind">The kind's ordinary index, in <see cref="ReplayTable{TState}.Kinds"/>.</param>
/// <param name="First">The first version of the range.</param>
/// <param name="Last">The last version of the range.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct VersionedKind(int Kind, int First, int Last);
