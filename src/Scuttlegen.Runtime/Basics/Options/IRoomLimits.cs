namespace Scuttlegen.Hosting;

/// <summary>The limits that a host sets for one room. All members must return at once, on any thread.</summary>
internal interface IRoomLimits
{
    /// <summary>How many bytes of new batches the room may hold in memory before it leaves them to its storage.</summary>
    long MaxLoadedBytes { get; }

    /// <summary>The size of the encoded state beyond which it must not grow; <see langword="null"/> for no limit.</summary>
    long? MaxStateBytes { get; }

    /// <summary>Whether the state had more than <see cref="MaxStateBytes"/> when it was last measured.</summary>
    bool IsFull { get; set; }

    /// <summary>Why the state could not be measured, if the last attempt has failed.</summary>
    Exception? MeasuringFailure { get; set; }

    /// <summary>How long the next batch of an author has to wait.</summary>
    TimeSpan FindWait(PeerId author);

    /// <summary>Notes that the room has taken a batch.</summary>
    void NoteWritten(PeerId author, int updates, int bytes);
}
