namespace Scuttlegen.Generators.Contract;

/// <summary>Reads one line of a contract file, for the generator, the code fixes and the tool.</summary>
internal sealed class ContractEntry
{
    public const string HeaderStart = "# wire contract ";
    public const string Removed = "*REMOVED*";
    public const string Drawn = "*DRAWS*";
    public const string Calls = "*CALLS*";
    public const string State = "*STATE*";
    public const string Store = "*STORE*";
    public const string Detail = "*TYPE*";

    private static readonly string[] Markers = [Removed, Drawn, Calls, State, Store, Detail, ""];

    /// <param name="line">The line as it stands in the file.</param>
    /// <param name="start">Where that line begins.</param>
    public ContractEntry(string line, int start = 0)
    {
        // A byte order mark stays in the text if files were joined, or if an editor has written two.
        var indented = line.TrimEnd();
        Text = indented.TrimStart('\uFEFF', ' ', '\t');
        Start = start + indented.Length - Text.Length;
        Marker = Markers.First(marker => Text.StartsWith(marker, StringComparison.Ordinal));
        var position = Marker.Length;
        Name = QuotedText.Unquote(Text, ref position);
        NameEnd = position;
    }

    /// <summary>The line without the blanks around it.</summary>
    public string Text { get; }

    public int Start { get; }

    /// <summary>The word between stars that begins the line; empty for a declared kind.</summary>
    public string Marker { get; }

    /// <summary>The kind or store in quotation marks after the marker; <see langword="null"/> if there is none.</summary>
    public string? Name { get; }

    public int NameEnd { get; }

    public bool IsHeader => Text.StartsWith(HeaderStart, StringComparison.Ordinal);

    public bool IsCommentOrEmpty => Text is "" or ['#', ..];

    /// <summary>In the line of a kind, the position of the blank before the layout; -1 if it is missing.</summary>
    public int TypeEnd => NameEnd < Text.Length && Text[NameEnd] == ' ' ? Text.IndexOf(" [", NameEnd + 1, StringComparison.Ordinal) : -1;

    /// <summary>The part that no other line of the file has; <see langword="null"/> if the line has no name.</summary>
    public string? Key => Name is null ? null : Marker switch
    {
        Drawn or Store => Text,
        Calls => Text.Substring(0, Text.LastIndexOf('"') + 1),
        State => UpToBlank(NameEnd + 1),
        Detail => UpToBlank(Place + 1),
        _ => Text.Substring(Marker.Length, NameEnd - Marker.Length),
    };

    /// <summary>In the line of a type, the key of its kind or state; otherwise <see langword="null"/>.</summary>
    public string? Owner => Marker == Detail ? (Place == NameEnd ? "" : State) + Text[Detail.Length..Place] : null;

    private int Place => Math.Max(NameEnd, Text.IndexOf(" @", NameEnd, StringComparison.Ordinal));

    private string UpToBlank(int from) => from < Text.Length && Text.IndexOf(' ', from) is >= 0 and var end ? Text.Substring(0, end) : Text;
}
