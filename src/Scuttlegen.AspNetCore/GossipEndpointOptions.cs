using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using Scuttlegen.Streams;

namespace Scuttlegen.AspNetCore;

/// <summary>Says who may connect to an endpoint of <c>MapGossip</c>, and how the connections are used.</summary>
public sealed record GossipEndpointOptions
{
    /// <summary>
    /// The origins of other sites whose pages may connect, such as <c>https://notes.example</c>; <c>*</c> stands for all. Pages of this
    /// application's own host may always connect, and so may programs that are no browsers. Default: none.
    /// </summary>
    /// <remarks>
    /// A browser sends the cookies of this application also when a page of another site connects. So if users sign in with cookies, allow
    /// only sites that you trust.
    /// </remarks>
    public ImmutableArray<string> AllowedOrigins { get; init; } = [];

    /// <summary>
    /// Whether a connection is closed when the sign-in with which it was made expires. The other side then dials again, with a renewed
    /// cookie or token if it has one. A cookie that this instance signs out closes it in any case. Default <see langword="true"/>.
    /// </summary>
    public bool CloseOnAuthenticationExpiration { get; init; } = true;

    /// <summary>How the connections are used. Default: both ways, for as long as they last.</summary>
    public StreamConnectionOptions Connection { get; init; } = new();

    /// <summary>
    /// Finds the transport for a request. So each room can have a transport of its own, and a peer that connects to one room does not learn
    /// of the others. If it returns <see langword="null"/>, the request is answered with 404. Default <see langword="null"/>: all
    /// connections belong to the transport of <c>AddGossip</c>.
    /// </summary>
    public Func<HttpContext, ValueTask<StreamTransport?>>? FindTransport { get; init; }
}
