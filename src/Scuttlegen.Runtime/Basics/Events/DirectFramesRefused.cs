namespace Scuttlegen.Monitoring;

/// <summary>
/// The server carries this peer's broadcasts, but refuses its frames to single peers. So this peer cannot fetch updates that it has missed,
/// nor answer others. The event is raised again, with <see cref="HasEnded"/>, when that no longer holds.
/// </summary>
/// <param name="Reason">A sentence that says what the server refuses.</param>
public sealed record DirectFramesRefused(string Reason) : StoreEvent
{
    /// <summary>Whether the problem has ended. The store then logs the event as information, not as a warning.</summary>
    public bool HasEnded { get; init; }

    /// <inheritdoc/>
    public override string Message => HasEnded ? $"This problem has ended: {Reason}" : Reason;
}
