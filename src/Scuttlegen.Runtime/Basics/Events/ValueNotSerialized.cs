namespace Scuttlegen.Wire;

/// <summary>
/// An action or a snapshot of this peer does not read back as it was, so all peers go on with another value. For actions, it is raised
/// once for each kind and reason. From check level 0.7, the action or snapshot is always refused instead.
/// </summary>
/// <param name="Kind">The action's kind; <see langword="null"/> for a snapshot.</param>
/// <param name="Reason">What is lost, and what to do.</param>
public sealed record ValueNotSerialized(string? Kind, string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"{(Kind is null ? "The snapshot" : $"The action '{Kind}'")} has lost data: {Reason}.";
}
