namespace Scuttlegen.Wire;

public ref partial struct CborReader
{
    /// <summary>Reads a version: an array of its two to four components.</summary>
    public Version ReadVersion()
    {
        var start = _position;
        var count = ReadArrayHeader();
        if (count is < 2 or > 4) ThrowOutOfRange(start, "a version of 2 to 4 components");
        var major = ReadVersionComponent();
        var minor = ReadVersionComponent();
        if (count == 2) return new Version(major, minor);
        var build = ReadVersionComponent();
        return count == 3 ? new Version(major, minor, build) : new Version(major, minor, build, ReadVersionComponent());
    }

    /// <summary>
    /// Reads a URI: a text string if it is absolute, an array of one text string if it is relative. <see cref="Uri.OriginalString"/> is the
    /// text as it was written.
    /// </summary>
    public Uri ReadUri()
    {
        var start = _position;
        var isRelative = PeekByte() >> 5 == CborMajorType.Array;
        if (isRelative) ReadArrayHeader(1);
        var text = ReadString();
        if (!Uri.TryCreate(text, isRelative ? UriKind.Relative : UriKind.Absolute, out var uri)
            || (!isRelative && !UriText.NamesScheme(uri, text)))
        {
            ThrowOutOfRange(start, isRelative ? "a relative URI" : "an absolute URI with a scheme");
        }

        return uri;
    }

    private int ReadVersionComponent()
    {
        var start = _position;
        var value = ReadUInt32();
        if (value > int.MaxValue) ThrowOutOfRange(start, "a component of a version, which is at most 2147483647");
        return (int)value;
    }
}
