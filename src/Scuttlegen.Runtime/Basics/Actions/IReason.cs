using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Why an update is refused. The generator adds this interface to each type with <see cref="ReasonAttribute"/>.</summary>
public interface IReason
{
    /// <summary>The reason's name on the wire.</summary>
    string Kind { get; }

    /// <summary>Writes the reason's members.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    void Write(ref CborWriter writer);
}
