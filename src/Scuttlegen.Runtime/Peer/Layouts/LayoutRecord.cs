using Scuttlegen.Wire;

namespace Scuttlegen.Upgrades;

/// <summary>The layouts with which the kinds in a log were written. It is stored as the CBOR array <c>[kind, layout, …]</c>.</summary>
internal sealed class LayoutRecord
{
    private readonly Dictionary<string, string> _layouts = [];
    private readonly Dictionary<string, string> _misreadings = [];

    /// <summary>Whether the record differs from the stored one.</summary>
    public bool HasChanged { get; set; }

    /// <summary>A sentence for each kind that the build would misread.</summary>
    public IReadOnlyCollection<string> Misreadings => _misreadings.Values;

    /// <exception cref="WireFormatException">The bytes are not those of a record.</exception>
    public static LayoutRecord Read(byte[] bytes)
    {
        var record = new LayoutRecord();
        var reader = new CborReader(bytes);
        for (var kinds = reader.ReadArrayHeader() / 2; kinds > 0; kinds--) record._layouts[reader.ReadString()] = reader.ReadString();
        return record;
    }

    /// <summary>Compares the build's layout of a kind with the recorded one, if there is one.</summary>
    /// <inheritdoc cref="KindLayout(string)" path="/exception"/>
    public void Compare(string kind, string layout, bool hasFailed)
    {
        if (!_layouts.TryGetValue(kind, out var text)) return;
        if (text == layout)
        {
            // So all rooms of a process share the build's string.
            _layouts[kind] = layout;
            return;
        }

        var recorded = new KindLayout(text);
        var build = new KindLayout(layout);
        if (recorded.FindMisreading(build, hasFailed) is { } reason)
        {
            _misreadings[kind] = $"In '{kind}', {reason}.";
            return;
        }

        recorded.NoteNamesOf(build);
        Set(kind, recorded.ToString());
    }

    /// <summary>Notes a kind that the log held at its opening. Logs of releases before 0.7.0 get their record in this way.</summary>
    public void NoteStored(string kind, string layout) => HasChanged |= _layouts.TryAdd(kind, layout);

    /// <summary>Notes that the build has written or received an update.</summary>
    public void NoteNew(string kind, string layout)
    {
        NoteStored(kind, layout);
        if (_layouts[kind] == layout || _misreadings.ContainsKey(kind)) return;
        var merged = new KindLayout(layout);
        merged.AddRestOf(new KindLayout(_layouts[kind]));
        Set(kind, merged.ToString());
    }

    public byte[] ToBytes()
    {
        var size = FieldSize.UInt32;
        foreach (var (kind, layout) in _layouts) size += CborSize.OfText(kind) + CborSize.OfText(layout);
        var writer = new CborWriter(new byte[size]);
        writer.WriteArrayHeader(2 * _layouts.Count);
        foreach (var (kind, layout) in _layouts)
        {
            writer.WriteString(kind);
            writer.WriteString(layout);
        }

        return writer.Written.ToArray();
    }

    private void Set(string kind, string layout)
    {
        HasChanged |= _layouts[kind] != layout;
        _layouts[kind] = layout;
    }
}
