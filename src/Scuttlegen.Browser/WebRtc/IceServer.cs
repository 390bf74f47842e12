using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Scuttlegen.Browser;

/// <summary>
/// A STUN server, which tells a page its public address, or a TURN server, which passes on what pages cannot send directly.
/// </summary>
/// <param name="Url">The address, such as <c>stun:stun.example:3478</c> or <c>turns:turn.example:5349</c>.</param>
/// <param name="UserName">The user name at a TURN server.</param>
/// <param name="Password">The password at a TURN server.</param>
public sealed record IceServer(string Url, string UserName = "", string Password = "")
{
    /// <summary>The address, without the password.</summary>
    public override string ToString() => Url;

    /// <summary>Checks servers by RFC 7064 and RFC 7065. One invalid server makes a browser refuse every connection.</summary>
    /// <exception cref="ArgumentException">A server is invalid; the message names it and the option.</exception>
    internal static void Validate([NotNull] IEnumerable<IceServer?>? servers, string option)
    {
        if (servers is null) throw new ArgumentException($"{option} takes a list of servers; it was null.", option);
        foreach (var server in servers)
        {
            if ((server is null ? "it is null" : server.FindFault()) is { } fault)
                throw new ArgumentException($"The server '{server}' of {option} cannot be used: {fault}.", option);
        }
    }

    private string? FindFault()
    {
        if (Url?.Split(':', 2) is not [var scheme, var rest] || scheme.ToUpperInvariant() is not ("STUN" or "STUNS" or "TURN" or "TURNS"))
            return "its address must begin with stun:, stuns:, turn: or turns:";
        var isTurn = scheme.StartsWith("turn", StringComparison.OrdinalIgnoreCase);
        var parts = rest.Split('?', 2);
        if (!IsHostAndPort(parts[0])) return $"its address must look like {scheme}:host or {scheme}:host:port";
        if (parts is [_, var query] && (!isTurn || query is not ("transport=udp" or "transport=tcp")))
            return "only the address of a TURN server may have a query, which is ?transport=udp or ?transport=tcp";
        return isTurn && (string.IsNullOrEmpty(UserName) || string.IsNullOrEmpty(Password))
            ? "a TURN server needs a user name and a password"
            : null;
    }

    private static bool IsHostAndPort(string text)
    {
        // An IPv6 address has colons of its own, and stands in brackets.
        var colon = text.IndexOf(':', text.LastIndexOf(']') + 1);
        if (colon < 0) return Uri.CheckHostName(text) != UriHostNameType.Unknown;
        return Uri.CheckHostName(text[..colon]) != UriHostNameType.Unknown
            && ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port > 0;
    }
}
