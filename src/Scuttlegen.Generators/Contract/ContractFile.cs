using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Draws;
using static Scuttlegen.Generators.Contract.ContractEntry;
using static Scuttlegen.Generators.Contract.QuotedText;

namespace Scuttlegen.Generators.Contract;

/// <summary>One kind's line in a contract file.</summary>
/// <param name="IsRemoved">Whether it says that the kind's declaration was removed on purpose.</param>
internal sealed record ContractLine(string Kind, LayoutRoot Layout, bool IsRemoved, TextSpan Span);

/// <summary>One line of draws: a name under which a released store drew.</summary>
internal sealed record DrawLine(string Store, string Name, TextSpan Span);

/// <summary>The name of a released store.</summary>
/// <param name="Switch">A switch that the store was released with; <see langword="null"/> if the line has only the name.</param>
internal sealed record StoreLine(string Store, StoreSwitch? Switch, TextSpan Span);

/// <summary>The layout of a store's state in one version.</summary>
internal sealed record StateLine(string Store, int Version, LayoutNode Layout, TextSpan Span)
{
    /// <summary>What no other line begins with.</summary>
    public string Key => ContractLines.KeyOfState(Store, Version);
}

/// <summary>
/// A contract file: a header, comments, empty lines, and one line for each kind, name of draws, version of a state, store, and detail of a
/// layout. The layouts of kinds and states include their details.
/// </summary>
internal sealed class ContractFile
{
    public const string OtherCodePage = "this line is in another code page; save the file as UTF-8";

    private const string Header = HeaderStart + "1";
    private const string Quoted = @"""(?:[^""\\]|\\.)+""";

    private static readonly Regex VersionAndPlace =
        new(@"\G (?:(?<version>[0-9]{1,9}) )?@(?:(?<place>[0-9]{1,9})(?:\.(?<place>[0-9]{1,9}))*)? ", RegexOptions.CultureInvariant);

    private static readonly Regex CallsForm = new(
        $@"^\*CALLS\*({Quoted}) ({Quoted}) ([0-9]{{1,9}}) ({Quoted}) ([^ ""]+(?: [^ ""]+)*)$", RegexOptions.CultureInvariant);

    private readonly Dictionary<string, ContractLine> _lines = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Store, int Version), StateLine> _states = [];
    private readonly Dictionary<(string Store, string Table), string> _rules = [];
    private readonly List<DrawLine> _draws = [];
    private readonly List<CallsLine> _calls = [];
    private readonly List<StoreLine> _stores = [];
    private readonly List<(TextSpan Span, string Message)> _errors = [];

    public ContractFile(string path, SourceText text)
    {
        Path = path;
        Text = text;
        var entries = text.Lines.Where(static line => !line.SpanIncludingLineBreak.IsEmpty)
            .Select(static line => new ContractEntry(line.ToString(), line.Start))
            .SkipWhile(static entry => entry.Text.Length == 0).ToList();
        if (entries is [{ Text: Header or HeaderStart + "2" or HeaderStart + "3" } header, ..]) Format = header.Text[^1] - '0';
        else if (entries is [var first, ..]) _errors.Add((text.Lines.GetLineFromPosition(first.Start).Span, HeaderFault(first)));
        Body = [.. entries.Skip(1)];

        // Details come last, because they are attached to the layouts of other lines.
        foreach (var entry in entries.Where(static entry => !entry.IsCommentOrEmpty).OrderBy(static entry => entry.Marker == Detail))
        {
            if (IsMisread(entry)) Fail(entry, OtherCodePage);
            else if (entry.Marker == Drawn) ReadDraws(entry);
            else if (entry.Marker == ContractEntry.Calls) ReadCalls(entry);
            else if (entry.Marker == State) ReadState(entry);
            else if (entry.Marker == Store) ReadStore(entry);
            else if (entry.Marker == Detail) ReadDetail(entry);
            else ReadKind(entry);
        }

        Lines = [.. _lines.Values.OrderBy(static line => line.Span.Start)];
        States = [.. _states.Values.OrderBy(static line => line.Span.Start)];
    }

    public string Path { get; }

    public SourceText Text { get; }

    /// <summary>All lines after the header.</summary>
    public IReadOnlyList<ContractEntry> Body { get; }

    /// <summary>
    /// The number in the header. From 2 on, a release writes all of the file. Before 3, it has no stores and no details, says less about
    /// defaults, and lists the names of methods that cannot draw.
    /// </summary>
    public int Format { get; } = 1;

    /// <summary>In the order of the file, each kind once.</summary>
    public IReadOnlyList<ContractLine> Lines { get; }

    /// <summary>The names under which released stores drew, in the order of the file.</summary>
    public IReadOnlyList<DrawLine> Draws => _draws;

    /// <summary>The draws of released reducers and guards. Files from before 0.7.0 have none.</summary>
    public IReadOnlyList<CallsLine> Calls => _calls;

    /// <summary>The versions of states that were released, in the order of the file.</summary>
    public IReadOnlyList<StateLine> States { get; }

    /// <summary>The stores that were released, in the order of the file.</summary>
    public IReadOnlyList<StoreLine> Stores => _stores;

    /// <summary>What cannot be read, and why.</summary>
    public IReadOnlyList<(TextSpan Span, string Message)> Errors => _errors;

    public Location LocationOf(TextSpan span) => Location.Create(Path, span, Text.Lines.GetLinePositionSpan(span));

    public ContractLine? Find(string kind) => _lines.TryGetValue(kind, out var line) ? line : null;

    public StateLine? Find(string store, int version) => _states.TryGetValue((store, version), out var line) ? line : null;

    public bool HasStore(string name) => _stores.Exists(line => line.Store == name);

    /// <summary>The switches that were released under a store's name, and that no store of this name has now.</summary>
    /// <remarks>A project may keep an earlier version of a store under the same name, to test an upgrade.</remarks>
    public IEnumerable<StoreSwitch> SwitchedOff(string name, Findings findings) => StoreSwitch.All.Where(on =>
        _stores.Exists(line => line.Store == name && line.Switch == on)
        && !findings.DeclaredStores.Any(store => store.Model.StoreName == name && on.IsOn(store.Model)));

    /// <summary>Whether only the default makes a store order by the clock, although it may have been released without that.</summary>
    public bool IsOrderUnchosen(Model.StoreModel store)
    {
        if (store is not { NamedOrder: null, OrdersByClock: true }) return false;
        var mayBeReleased = HasStore(store.StoreName) || (Format < 3 && Lines.Count > 0);
        return mayBeReleased && !_stores.Exists(line => line.Store == store.StoreName && line.Switch == StoreSwitch.Clock);
    }

    /// <summary>The released rules of a table, if they differ now. With an authority they may, because its verdicts are final.</summary>
    public string? FindOtherRules(Model.StoreModel store, Model.TableModel table)
    {
        if (store.HasAuthority || !_rules.TryGetValue((store.StoreName, table.Slice), out var rules)) return null;
        return Keeps(table.Rules) || Keeps(table.ListedRules) ? null : rules;

        // Corrections that begin with a later version leave the logged updates alone.
        bool Keeps(string declared) => declared == rules
            || (store.AllRulesSince > 1 && declared.StartsWith(rules + Tables.TableRules.Since, StringComparison.Ordinal));
    }

    /// <summary>If a file is no Unicode, the compiler takes the code page of the machine, or replaces what it cannot decode.</summary>
    public bool IsMisread(ContractEntry entry) => Text.Encoding switch
    {
        null or UTF8Encoding { DecoderFallback: DecoderExceptionFallback } => false,
        UTF8Encoding or UnicodeEncoding or UTF32Encoding => entry.Text.Contains('\uFFFD'),
        _ => entry.Text.Any(static letter => letter > 127),
    };

    private static TextSpan SpanOf(ContractEntry entry) => new(entry.Start, entry.Text.Length);

    private static string HeaderFault(ContractEntry entry) => entry.IsHeader
        ? "this version of Scuttlegen does not know the format that the first line names; "
            + $"update Scuttlegen, or correct the line to '{Header}'"
        : $"the first line of the file must be '{Header}'; insert it";

    private void Fail(ContractEntry entry, string message, int from = 0) =>
        _errors.Add((TextSpan.FromBounds(entry.Start + Math.Min(from, entry.Text.Length), SpanOf(entry).End), message));

    /// <summary>The layout at the end of a line; <see langword="null"/> after an error.</summary>
    private LayoutNode? ReadLayout(ContractEntry entry, int position)
    {
        var layout = LayoutParser.Parse(entry.Text, position, out var error);
        if (layout is null) Fail(entry, error.Message, error.Position);
        return layout;
    }

    private void ReadStore(ContractEntry entry)
    {
        var (store, rest) = (entry.Name, entry.Text.Substring(entry.NameEnd));
        var on = StoreSwitch.All.FirstOrDefault(known => rest == " " + known.Name);
        if (store is not null && (rest.Length == 0 || on is not null))
        {
            _stores.Add(new StoreLine(store, on, SpanOf(entry)));
            return;
        }

        var end = 0;
        if (store is not null && rest.Split([' '], 4) is ["", "table", var table, var quoted]
            && Unquote(quoted, ref end) is { } rules && end == quoted.Length)
        {
            _rules[(store, table)] = rules;
            return;
        }

        var switches = string.Join(" or ", StoreSwitch.All.Select(static known => known.Name));
        Fail(entry, $"a line of a store has the form {Store}\"name\", which may be followed by {switches}");
    }

    private void ReadDetail(ContractEntry entry)
    {
        if (entry.Name is not { } owner || VersionAndPlace.Match(entry.Text, entry.NameEnd) is not { Success: true } match)
        {
            Fail(entry, $"a line of a type has the form {Detail}\"kind\" @0.1 type, or {Detail}\"store\" version @0.1 type");
            return;
        }

        if (ReadLayout(entry, match.Index + match.Length) is not { } detail) return;

        // A line whose kind or state is not in the file has no effect, and the next release removes it.
        var place = match.Groups["place"].Captures.Cast<Capture>().Select(Number).ToList();
        if (!match.Groups["version"].Success)
        {
            if (Find(owner) is { } kind && Attach(kind.Layout.Layout) is RecordNode layout)
                _lines[owner] = kind with { Layout = kind.Layout with { Layout = layout } };
        }
        else if (Find(owner, Number(match.Groups["version"])) is { } state && Attach(state.Layout) is { } layout)
            _states[(owner, state.Version)] = state with { Layout = layout };

        static int Number(Capture digits) => int.Parse(digits.Value, CultureInfo.InvariantCulture);

        LayoutNode? Attach(LayoutNode plain)
        {
            var attached = LayoutDetails.Attach(plain, place, detail);
            if (attached is null)
                Fail(entry, "the layout has no such type at this place, or another line describes it; correct or remove the line");
            return attached;
        }
    }

    private void ReadDraws(ContractEntry entry)
    {
        var (line, position) = (entry.Text, entry.NameEnd);
        var hasSpace = position < line.Length && line[position++] == ' ';
        if (entry.Name is { } store && hasSpace && Unquote(line, ref position) is { } name && position == line.Length)
            _draws.Add(new DrawLine(store, name, SpanOf(entry)));
        else
            Fail(entry, $"a line of draws has the form {Drawn}\"store\" \"Namespace.Type.Method(kind)Slice\"");
    }

    private void ReadCalls(ContractEntry entry)
    {
        var (line, span) = (entry.Text, SpanOf(entry));
        if (CallsForm.Match(line) is not { Success: true, Groups: var parts })
        {
            Fail(entry, $"a line of calls has the form {ContractEntry.Calls}\"store\" \"kind\" version \"name\" Method:target …");
            return;
        }

        var since = int.Parse(parts[3].Value, CultureInfo.InvariantCulture);
        _calls.Add(new CallsLine(At(parts[1].Index), At(parts[2].Index), since, At(parts[4].Index), parts[5].Value.Split(' '), span));

        string At(int position) => Unquote(line, ref position)!;
    }

    private void ReadState(ContractEntry entry)
    {
        var (line, store, position) = (entry.Text, entry.Name, entry.NameEnd);
        var space = position < line.Length && line[position] == ' ' ? line.IndexOf(' ', position + 1) : -1;
        var number = space < 0 ? "" : line.Substring(position + 1, space - position - 1);
        if (store is null || !int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var version))
            Fail(entry, $"a line of a state has the form {State}\"store\" version Namespace.Type[Member:type, …]");
        else if (_states.ContainsKey((store, version)))
            Fail(entry, $"{ContractLines.KeyOfState(store, version)} has a line already; keep one of the two");
        else if (ReadLayout(entry, space + 1) is { } layout)
            _states.Add((store, version), new StateLine(store, version, layout, SpanOf(entry)));
    }

    private void ReadKind(ContractEntry entry)
    {
        var (isRemoved, space) = (entry.Marker == Removed, entry.TypeEnd);
        if (entry.Name is not { } kind)
        {
            Fail(entry, isRemoved
                ? $"{Removed} stands in front of the whole line of a kind: {Removed}\"kind\" Namespace.Type [Member:type, …]"
                : "a line begins with the kind in quotation marks, or with '#' if it is a comment");
            return;
        }

        if (space < 0)
        {
            Fail(entry, "the type and the layout of the kind are missing: \"kind\" Namespace.Type [Member:type, …]", entry.NameEnd);
            return;
        }

        if (ReadLayout(entry, space + 1) is not { } node) return;
        var type = entry.Text.Substring(entry.NameEnd + 1, space - entry.NameEnd - 1);
        if (node is not RecordNode { IsUnion: false } layout)
            Fail(entry, "the layout of a kind is a list of members: [Member:type, …]", space + 1);
        else if (Find(kind) is { Span.Start: var first })
            Fail(entry, $"the kind {ContractText.Quote(kind)} is in line {Text.Lines.IndexOf(first) + 1} already; keep one of the two");
        else _lines.Add(kind, new ContractLine(kind, new LayoutRoot(type, layout), isRemoved, SpanOf(entry)));
    }
}
