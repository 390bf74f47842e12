using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Draws;
using static Scuttlegen.Generators.Contract.ContractLines;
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
    private const string HeaderStart = "# wire contract ";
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
        var hasHeader = false;
        var details = new List<(string Line, int Start)>();
        foreach (var line in text.Lines)
        {
            // A byte order mark stays in the text if files were joined, or if an editor has written two.
            var indented = line.ToString().TrimEnd();
            var content = indented.TrimStart('\uFEFF', ' ', '\t');
            var start = line.Start + indented.Length - content.Length;
            if (content.Length == 0) continue;
            if (!hasHeader)
            {
                hasHeader = true;
                if (content is Header or HeaderStart + "2" or HeaderStart + "3") Format = content[content.Length - 1] - '0';
                else _errors.Add((line.Span, HeaderFault(content)));
            }

            if (content.StartsWith(Drawn, StringComparison.Ordinal)) ReadDraws(content, start);
            else if (content.StartsWith(ContractLines.Calls, StringComparison.Ordinal)) ReadCalls(content, start);
            else if (content.StartsWith(State, StringComparison.Ordinal)) ReadState(content, start);
            else if (content.StartsWith(Store, StringComparison.Ordinal)) ReadStore(content, start);
            else if (content.StartsWith(Detail, StringComparison.Ordinal)) details.Add((content, start));
            else if (content[0] != '#') ReadLine(content, start);
        }

        foreach (var (line, start) in details) ReadDetail(line, start);
        Lines = [.. _lines.Values.OrderBy(static line => line.Span.Start)];
        States = [.. _states.Values.OrderBy(static line => line.Span.Start)];
    }

    public string Path { get; }

    public SourceText Text { get; }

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

    /// <summary>The released rules of a table, if they differ now. With an authority they may, because its verdicts are final.</summary>
    public string? FindOtherRules(Model.StoreModel store, Model.TableModel table)
    {
        if (store.HasAuthority || !_rules.TryGetValue((store.StoreName, table.Slice), out var rules)) return null;
        return Keeps(table.Rules) || Keeps(table.ListedRules) ? null : rules;

        // Corrections that begin with a later version leave the logged updates alone.
        bool Keeps(string declared) => declared == rules
            || (store.AllRulesSince > 1 && declared.StartsWith(rules + Tables.TableRules.Since, StringComparison.Ordinal));
    }

    private static string HeaderFault(string line) => line.StartsWith(HeaderStart, StringComparison.Ordinal)
        ? "this version of Scuttlegen does not know the format that the first line names; "
            + $"update Scuttlegen, or correct the line to '{Header}'"
        : $"the first line of the file must be '{Header}'; insert it";

    private void ReadStore(string line, int start)
    {
        var position = Store.Length;
        var span = new TextSpan(start, line.Length);
        var store = Unquote(line, ref position);
        var rest = line.Substring(position);
        var on = StoreSwitch.All.FirstOrDefault(known => rest == " " + known.Name);
        if (store is not null && (rest.Length == 0 || on is not null))
        {
            _stores.Add(new StoreLine(store, on, span));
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
        _errors.Add((span, $"a line of a store has the form {Store}\"name\", which may be followed by {switches}"));
    }

    private void ReadDetail(string line, int start)
    {
        var position = Detail.Length;
        var span = new TextSpan(start, line.Length);
        if (Unquote(line, ref position) is not { } owner || VersionAndPlace.Match(line, position) is not { Success: true } match)
        {
            _errors.Add((span, $"a line of a type has the form {Detail}\"kind\" @0.1 type, or {Detail}\"store\" version @0.1 type"));
            return;
        }

        if (LayoutParser.Parse(line, match.Index + match.Length, out var error) is not { } detail)
        {
            _errors.Add((TextSpan.FromBounds(start + Math.Min(error.Position, line.Length), span.End), error.Message));
            return;
        }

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
                _errors.Add((span, "the layout has no such type at this place, or another line describes it; correct or remove the line"));
            return attached;
        }
    }

    private void ReadDraws(string line, int start)
    {
        var position = Drawn.Length;
        var store = Unquote(line, ref position);
        var hasSpace = position < line.Length && line[position++] == ' ';
        var span = new TextSpan(start, line.Length);
        if (store is not null && hasSpace && Unquote(line, ref position) is { } name && position == line.Length)
            _draws.Add(new DrawLine(store, name, span));
        else
            _errors.Add((span, $"a line of draws has the form {Drawn}\"store\" \"Namespace.Type.Method(kind)Slice\""));
    }

    private void ReadCalls(string line, int start)
    {
        var span = new TextSpan(start, line.Length);
        if (CallsForm.Match(line) is not { Success: true, Groups: var parts })
        {
            _errors.Add((span, $"a line of calls has the form {ContractLines.Calls}\"store\" \"kind\" version \"name\" Method:target …"));
            return;
        }

        var since = int.Parse(parts[3].Value, CultureInfo.InvariantCulture);
        _calls.Add(new CallsLine(At(parts[1].Index), At(parts[2].Index), since, At(parts[4].Index), parts[5].Value.Split(' '), span));

        string At(int position) => Unquote(line, ref position)!;
    }

    private void ReadState(string line, int start)
    {
        var position = State.Length;
        var span = new TextSpan(start, line.Length);
        var store = Unquote(line, ref position);
        var space = position < line.Length && line[position] == ' ' ? line.IndexOf(' ', position + 1) : -1;
        var number = space < 0 ? "" : line.Substring(position + 1, space - position - 1);
        if (store is null || !int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var version))
        {
            _errors.Add((span, $"a line of a state has the form {State}\"store\" version Namespace.Type[Member:type, …]"));
        }
        else if (LayoutParser.Parse(line, space + 1, out var error) is not { } layout)
            _errors.Add((TextSpan.FromBounds(start + Math.Min(error.Position, line.Length), span.End), error.Message));
        else if (_states.ContainsKey((store, version)))
            _errors.Add((span, $"{KeyOfState(store, version)} has a line already; keep one of the two"));
        else _states.Add((store, version), new StateLine(store, version, layout, span));
    }

    private void ReadLine(string line, int start)
    {
        void Fail(int from, string message) => _errors.Add((TextSpan.FromBounds(start + Math.Min(from, line.Length), start + line.Length), message));

        var isRemoved = line.StartsWith(Removed, StringComparison.Ordinal);
        var position = isRemoved ? Removed.Length : 0;
        if (Unquote(line, ref position) is not { } kind)
        {
            Fail(0, isRemoved
                ? $"{Removed} stands in front of the whole line of a kind: {Removed}\"kind\" Namespace.Type [Member:type, …]"
                : "a line begins with the kind in quotation marks, or with '#' if it is a comment");
            return;
        }

        var space = position < line.Length && line[position] == ' ' ? line.IndexOf(" [", position + 1, StringComparison.Ordinal) : -1;
        if (space < 0)
        {
            Fail(position, "the type and the layout of the kind are missing: \"kind\" Namespace.Type [Member:type, …]");
            return;
        }

        var type = line.Substring(position + 1, space - position - 1);
        if (LayoutParser.Parse(line, space + 1, out var error) is not { } node)
        {
            Fail(error.Position, error.Message);
            return;
        }

        var layout = node switch
        {
            RecordNode { IsUnion: false } record => record,
            _ => null,
        };
        if (layout is null)
        {
            Fail(space + 1, "the layout of a kind is a list of members: [Member:type, …]");
            return;
        }

        if (Find(kind) is { } first)
        {
            Fail(0, $"the kind {Binding.ContractText.Quote(kind)} is in line {Text.Lines.GetLineFromPosition(first.Span.Start).LineNumber + 1} already; keep one of the two");
            return;
        }

        _lines.Add(kind, new ContractLine(kind, new LayoutRoot(type, layout), isRemoved, new TextSpan(start, line.Length)));
    }
}
