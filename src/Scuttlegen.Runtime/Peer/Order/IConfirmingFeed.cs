namespace Scuttlegen.Sync;

/// <summary>This peer's own feed, as the confirmed order uses it.</summary>
internal interface IConfirmingFeed
{
    /// <summary>The batches that are durable or being stored.</summary>
    Feed Feed { get; }

    /// <summary>Whether a confirmation was written and is not durable yet.</summary>
    bool IsStoringConfirmation { get; }

    /// <summary>Writes a confirmation, in a batch of its own.</summary>
    void WriteConfirmation(byte[] payload, long wallClock);
}
