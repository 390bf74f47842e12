namespace Scuttlegen.Streams;

/// <summary>Says how one connection is used, or all accepted ones, or all dialled ones.</summary>
public sealed record StreamConnectionOptions
{
    /// <summary>In which direction updates pass. Default <see cref="StreamDirection.Both"/>.</summary>
    public StreamDirection Direction { get; init; } = StreamDirection.Both;

    /// <summary>
    /// Whether the connection stays open when each end has the updates that the other had. If this is <see langword="false"/> at either
    /// end, the connection then closes (<see cref="StreamEndReason.Synchronised"/>), and its address is not dialled again. Default
    /// <see langword="true"/>.
    /// </summary>
    public bool Tail { get; init; } = true;

    /// <summary>
    /// The only <see cref="StoreOptions.Room"/> whose stores the other side can reach, or learn of. Default <see langword="null"/>: all.
    /// </summary>
    public string? Room { get; init; }

    /// <summary>
    /// Wraps the stream before anything is sent over it, for example in an authenticated <see cref="System.Net.Security.SslStream"/>. An
    /// exception ends the connection. The function must complete within <see cref="StreamTransportOptions.HandshakeTimeout"/>; its token is
    /// cancelled then. Both streams are disposed with the connection. Default <see langword="null"/>: the stream is neither encrypted nor
    /// authenticated.
    /// </summary>
    public Func<Stream, CancellationToken, ValueTask<Stream>>? Wrap { get; init; }

    internal void Validate(string option)
    {
        if (!Enum.IsDefined(Direction))
            throw new ArgumentException($"{option}.{nameof(Direction)} takes one of the named values; it was {(int)Direction}.", option);
    }
}
