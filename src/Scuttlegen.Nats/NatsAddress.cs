using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen.Nats;

/// <summary>A server's address as the client understands it, and as it may be shown: without user, password and token.</summary>
internal static class NatsAddress
{
    public static bool TryParse(string text, [NotNullWhen(true)] out Uri? address)
    {
        var full = text.Contains("://", StringComparison.Ordinal) ? text : "nats://" + text;
        return Uri.TryCreate(full, UriKind.Absolute, out address)
            && address.Scheme is "nats" or "tls" or "ws" or "wss"
            && address.Host.Length > 0
            && !text.Any(char.IsWhiteSpace);
    }

    /// <summary>An address that the options have checked.</summary>
    public static Uri Parse(string text) =>
        TryParse(text, out var address) ? address : throw new ArgumentException($"{Redact(text)} is not the address of a NATS server.");

    /// <summary>Removes the white space around each address of a comma-separated list.</summary>
    public static string Trim(string url) => string.Join(',', url.Split(',', StringSplitOptions.TrimEntries));

    /// <summary>Removes whatever could be a secret, also from text that is not an address.</summary>
    public static string Redact(string text)
    {
        var at = text.LastIndexOf('@');
        if (at < 0) return text;
        return string.Concat(text.AsSpan(0, SchemeLength(text)), text.AsSpan(at + 1));
    }

    /// <summary>All addresses of a comma-separated list, to be shown.</summary>
    public static string Describe(string url)
    {
        if (FindInvalid(url) is not null) return Redact(url);
        var parts = url.Split(',');
        return MayHaveRawPassword(parts)
            ? $"{Redact(url)} (the text before @ is hidden; in a password or token, write a comma as %2C and / as %2F)"
            : string.Join(", ", parts.Select(Redact));
    }

    /// <summary>Returns the first invalid address of a comma-separated list. It may be a part of a password.</summary>
    public static string? FindInvalid(string url) => Array.Find(url.Split(','), static part => !IsValid(part));

    // nats://box:12/ab@hub would name the server box. Only a WebSocket has a use for a path.
    private static bool IsValid(string text) =>
        TryParse(text, out var address) && (address.Scheme is "ws" or "wss" || !HasAtSignAfterHost(address));

    // nats://box:12,ab@hub is a valid list of the servers box and hub, but its author may mean the password "12,ab".
    private static bool MayHaveRawPassword(string[] parts)
    {
        for (var i = 1; i < parts.Length; i++)
        {
            var mayContinuePassword = SchemeLength(parts[i]) == 0 && HasToken(parts[i]);
            if (mayContinuePassword && !HasToken(parts[i - 1])) return true;
        }

        return parts.Select(Parse).Any(HasAtSignAfterHost);
    }

    private static bool HasAtSignAfterHost(Uri address) => (address.PathAndQuery + address.Fragment).AsSpan().Contains('@');

    private static bool HasToken(string text) => Parse(text).UserInfo is { Length: > 0 } user && !user.AsSpan().Contains(':');

    private static int SchemeLength(string text)
    {
        var end = text.IndexOf("://", StringComparison.Ordinal);
        return end >= 0 && text[..end].All(char.IsAsciiLetter) ? end + "://".Length : 0;
    }
}
