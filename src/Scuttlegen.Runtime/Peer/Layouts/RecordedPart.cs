namespace Scuttlegen.Upgrades;

/// <summary>A member, element, case or enum value in a <see cref="KindLayout"/>, such as <c>.1.0 Sku text required</c>.</summary>
internal sealed class RecordedPart
{
    private const string Codec = "codec";

    private readonly string[] _fields;

    /// <exception cref="InvalidDataException">The text is not that of a part.</exception>
    public RecordedPart(string text)
    {
        _fields = text.Split(' ');
        if (_fields.Length < 3 || !text.StartsWith('.')) throw new InvalidDataException("A recorded layout is damaged.");
    }

    public string Place => _fields[0];

    /// <summary>The place of the part that holds this one; empty for a member of the action itself.</summary>
    public string Parent => Place[..Place.LastIndexOf('.')];

    public string Position => Place[(Parent.Length + 1)..];

    /// <summary>The name in the last build that had the part.</summary>
    public string Name => Names[^1];

    /// <summary>Whether the last build lacked the part.</summary>
    public bool IsRemoved => _fields[1].EndsWith('|');

    public string Type => _fields[2];

    public bool IsRequired => _fields.Length > 3;

    public bool IsEnumValue => Type == "value";

    /// <summary>Types of one family have the same bytes for the values that both can hold.</summary>
    public string Family => Type.TrimEnd('?').Split('(')[0] switch
    {
        "int8" or "int16" or "int32" or "int64" or "uint8" or "uint16" or "uint32" or "uint64" => "integer",
        "float16" or "float32" => "float64",
        "uri" => "text",
        "set" => "list",
        var other => other,
    };

    private string[] Names => _fields[1].Split('|', StringSplitOptions.RemoveEmptyEntries);

    public bool WasCalled(string name) => Array.Exists(Names, known => known.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Notes the name that a build has for the part; <see langword="null"/> if it lacks the part.</summary>
    public void NoteName(string? name) => _fields[1] = string.Join('|', Names.Where(known => known != name).Append(name));

    public void TakeNamesOf(RecordedPart earlier) => _fields[1] = earlier._fields[1];

    /// <summary>Whether this part may read what the other one has written. An application's codec may read or write anything.</summary>
    public bool MayRead(RecordedPart other) => Family == other.Family || Family == Codec || other.Family == Codec;

    public override string ToString() => string.Join(' ', _fields);
}
