using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

public ref partial struct CborWriter
{
    /// <summary>Writes a version as an array of its two to four components (3 to 21 bytes).</summary>
    /// <exception cref="ArgumentNullException"><paramref name="value"/> is <see langword="null"/>.</exception>
    public void WriteVersion(Version value, [CallerArgumentExpression(nameof(value))] string? expression = null)
    {
        ArgumentNullException.ThrowIfNull(value, expression);
        WriteArrayHeader(value.Build < 0 ? 2 : value.Revision < 0 ? 3 : 4);
        WriteInt32(value.Major);
        WriteInt32(value.Minor);
        if (value.Build >= 0) WriteInt32(value.Build);
        if (value.Revision >= 0) WriteInt32(value.Revision);
    }

    /// <summary>
    /// Writes a URI as it was spelled (<see cref="Uri.OriginalString"/>): an absolute one as a text string, a relative one as an array of
    /// one text string.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="value"/> is <see langword="null"/>.</exception>
    /// <exception cref="WireFormatException">
    /// The URI is a file path without a scheme, which means different things on different platforms. Or the URI holds a lone surrogate.
    /// </exception>
    public void WriteUri(Uri value)
    {
        ArgumentNullException.ThrowIfNull(value);
        if (!value.IsAbsoluteUri) WriteArrayHeader(1);
        else if (!UriText.NamesScheme(value, value.OriginalString))
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, 0,
                $"The URI '{value.OriginalString}' is a file path without a scheme, which means something else on other platforms. "
                + $"Write it as '{value.AbsoluteUri}', or use a string for the path");
        }

        WriteString(value.OriginalString);
    }
}
