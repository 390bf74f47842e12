namespace Scuttlegen.Wire;

/// <summary>Checks whether a URI means the same on every platform.</summary>
internal static class UriText
{
    /// <summary>
    /// Whether the text of an absolute URI begins with the scheme. If not, the URI is a file path. Such a URI is neither written nor read,
    /// because its meaning depends on the platform: <c>/a</c> is an absolute URI on some platforms, and a relative one on others.
    /// </summary>
    /// <param name="uri">An absolute URI.</param>
    /// <param name="text">The text from which the URI was made.</param>
    public static bool NamesScheme(Uri uri, string text)
    {
        var scheme = uri.Scheme;
        return text.Length > scheme.Length && text[scheme.Length] == ':' && text.StartsWith(scheme, StringComparison.OrdinalIgnoreCase);
    }
}
