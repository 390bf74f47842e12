using System.Net;

namespace Scuttlegen.Streams;

/// <summary>
/// One address of <see cref="StreamTransportOptions.Dial"/>. Its connections lead to the peer there or, if that one is full, to neighbours
/// that it has named.
/// </summary>
internal sealed class DialledAddress(EndPoint endPoint, TimeProvider time)
{
    public EndPoint EndPoint => endPoint;

    /// <summary>Decides when a page in Firefox dials; <see langword="null"/> elsewhere.</summary>
    public FirefoxProbe? Probe { get; } = OperatingSystem.IsBrowser() && endPoint is WebSocketEndPoint webSocket && FirefoxProbe.IsNeeded
        ? new FirefoxProbe(webSocket.Address, time)
        : null;

    /// <summary>Under the transport's lock: whether the first attempt to connect has ended.</summary>
    public bool IsTried { get; set; }

    /// <summary>Under the transport's lock: if connections do not tail, the stores that have caught up with a named neighbour.</summary>
    public HashSet<StoreId> CaughtUp { get; } = [];
}
