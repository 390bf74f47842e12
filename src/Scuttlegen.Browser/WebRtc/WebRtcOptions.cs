using System.Collections.Immutable;

namespace Scuttlegen.Browser;

/// <summary>Says how pages reach one another over WebRTC.</summary>
public sealed record WebRtcOptions
{
    /// <summary>
    /// Servers that help pages of different networks to reach one another. Default: none, so only pages of the same network can.
    /// </summary>
    public ImmutableArray<IceServer> IceServers { get; init; } = [];

    /// <summary>
    /// Gets further servers before each attempt to connect with a page, such as TURN servers whose passwords expire. If it throws, returns
    /// an invalid server or takes more than a quarter of <see cref="ConnectTimeout"/>, a warning is logged, and the attempt uses only
    /// <see cref="IceServers"/>. Default <see langword="null"/>: there are no further servers.
    /// </summary>
    public Func<CancellationToken, Task<IEnumerable<IceServer>>>? FetchIceServers { get; init; }

    /// <summary>How long one attempt to connect with a page may take. Default 30 s; 1 s to 10 min.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Checks every option.</summary>
    /// <exception cref="ArgumentException">The value of an option is not allowed; the message names the option.</exception>
    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(ConnectTimeout, TimeSpan.FromSeconds(1));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(ConnectTimeout, TimeSpan.FromMinutes(10));
        IceServer.Validate(IceServers.IsDefault ? null : IceServers.AsEnumerable(), nameof(IceServers));
    }
}
