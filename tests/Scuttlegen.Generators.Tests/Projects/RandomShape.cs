namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>A random type of a domain, and an action, a state or a row of an application that holds it.</summary>
internal sealed class RandomShape
{
    // '#' stands for the member's name, and '@' for its parameter's. Make calls a method that runs the code in Later.
    private static readonly Member[] Members =
    [
        new("public int # { get; init; }", Initializer: "# = 3"),
        new("public required int # { get; init; }", Initializer: "# = 3"),
        new("public int # { get; set; }", Later: "# = 3;"),
        new("public int #;", Later: "# = 3;"),
        new("public int # { get; private set; }", Later: "# = 3;"),
        new("public int # { get; internal set; }", Later: "# = 3;"),
        new("public int # { get; protected set; }", Later: "# = 3;"),
        new("public string? # { get; private init; }", Initializer: "# = \"text\""),
        new("public List<int>? # { get; private set; }", Later: "# = [3];"),
        new("public int # { get; } = 7;"),
        new("public Guid # { get; } = Guid.NewGuid();"),
        new("public int # => 7;"),
        new("private int _@; public int # => _@;", Later: "_@ = 3;"),
        new("private int _@; public int # { get => _@; private set => _@ = value; }", Later: "# = 3;"),
        new("private int _@; public int # { get => _@; set => _@ = value + 1; }", Later: "# = 3;"),
        new("private readonly List<int> _@ = []; public IReadOnlyList<int> # => _@;", Later: "_@.Add(3);"),
        new("public int # { get; }", "int @", "# = @;"),
        new("public int # { get; }", "int @", "# = @;"),
        new("public int # { get; }", "in int @", "# = @;"),
        new("public int # { get; }", "int @", "# = @ * 2;"),
        new("public int # { get; }", "int @", "@ *= 2; # = @;"),
        new("public int # { get; }", "int other#", "# = other#;"),
        new("public int # { get; init; }", "int @", "# = @ * 2;"),
        new("public int # { get; private set; }", "int @", "# = @;", Later: "# += 1;"),
        new("public readonly int #;", "int @", "# = @ * 2;"),
        new("private readonly int _@; public int # => _@;", "int @", "_@ = @;"),
    ];

    public RandomShape(Random random, string name)
    {
        Name = name;
        IsMarked = random.Next(3) == 0;
        var isGeneric = random.Next(5) == 0;
        Domain = $"namespace {name};\n{Declare(random, isGeneric ? "<TUnused>" : "")}";
        Application = $"namespace {name};\n{Hold(random, isGeneric ? "Value<string>" : "Value")}";
    }

    public string Name { get; }

    public bool IsMarked { get; }

    public string Domain { get; }

    /// <summary>Has a store <c>TheStore</c>, and <c>Program.Make</c>, which returns an action or a state of it.</summary>
    public string Application { get; }

    private static string Declare(Random random, string generic)
    {
        var keyword = Pick(random, "sealed class", "class", "sealed record", "sealed record", "struct", "record struct");
        var (isStruct, isRecord) = (keyword.EndsWith("struct", StringComparison.Ordinal), keyword.Contains("record"));
        var allowed = Members.Where(member => !isStruct || !member.Code.Contains("protected")).ToArray();
        var own = "ABC"[..random.Next(1, 4)].Select(name => Pick(random, allowed).Named($"{name}")).ToList();
        var isPositional = isRecord && random.Next(2) == 0;
        var parameters = own.Select(static member => member.Parameter).Where(static text => text.Length > 0).ToList();
        var access = isStruct || random.Next(5) > 0 ? "public" : Pick(random, "private", "internal");
        var constructor = isPositional && parameters.Count == 0
            ? Pick(random, "", "public int P { get; init; } = P + 1;")
            : $"{access} Value({string.Join(", ", isPositional ? parameters.Prepend("int p") : parameters)})"
                + $"{(isPositional ? " : this(p * 10)" : "")} {{ {string.Concat(own.Select(static member => member.Assignment))} }}";
        if (!isPositional && !isStruct && parameters.Count > 0)
            constructor += Pick(random, "", " public Value() {}", " private Value() {}");

        var inherited = isStruct || random.Next(3) > 0
            ? null
            : Pick(random, [.. Members.Where(static member => member is { Parameter: "", Initializer: "" })]).Named("Z");
        var parent = inherited is null ? "" : $$"""
            public abstract {{(isRecord ? "record" : "class")}} Base { {{inherited.Code}} protected void Prepare() { {{inherited.Later}} } }
            """;
        return $$"""
            {{parent}}
            public {{keyword}} Value{{generic}}{{(isPositional ? "(int P)" : "")}}{{(inherited is null ? "" : " : Base")}}
            {
                {{constructor}}
                {{string.Join("\n    ", own.Select(static member => member.Code))}}
                private void Change() { {{string.Concat(own.Select(static m => m.Later))}} {{(inherited is null ? "" : "Prepare();")}} }
                public static Value{{generic}} Make()
                {
                    var value = new Value{{generic}}({{string.Join(", ", Enumerable.Range(5, parameters.Count + (isPositional ? 1 : 0)))}})
                    {
                        {{string.Join(", ", own.Select(static member => member.Initializer).Where(static text => text.Length > 0))}}
                    };
                    value.Change();
                    return value;
                }
            }
            """;
    }

    private string Hold(Random random, string value)
    {
        var (type, made) = Pick(
            random, (value, $"{value}.Make()"), ($"{value}?", $"{value}.Make()"), ($"ImmutableList<{value}>", $"[{value}.Make()]"));
        var mark = IsMarked ? "(AllMembers = true)" : "";
        const string Plain = "[GossipAction] public sealed partial record Act;";
        var (declarations, members, initial, root, since) = Pick(
            random,
            ($"[GossipAction{mark}] public sealed partial record Act({type} Held);", "", "", $"new Act({made})", 0),
            (Plain, $"{type} Held", made, "State.Initial", IsMarked ? 1 : 0),
            ($"{Plain} [Row{mark}] public sealed partial record Line(int Id, {type} Held);", "Table<int, Line> Lines",
                $"Table<int, Line>.Empty.Add(new Line(1, {made}))", "State.Initial", random.Next(2)));
        return $$"""
            {{declarations}}
            public sealed record State({{members}}) { public static State Initial => new({{initial}}); }
            [GossipStore(typeof(State), StateVersion = 1, AllMembersSince = {{since}})]
            public sealed partial class TheStore { [Reducer] public static State Apply(State state, Act action) => state; }
            public static class Program { public static object Make() => {{root}}; }
            """;
    }

    private static T Pick<T>(Random random, params T[] choices) => choices[random.Next(choices.Length)];

    private sealed record Member(string Code, string Parameter = "", string Assignment = "", string Initializer = "", string Later = "")
    {
        public Member Named(string name)
        {
            return new(Fill(Code), Fill(Parameter), Fill(Assignment), Fill(Initializer), Fill(Later));

            string Fill(string text) => text.Replace('#', name[0]).Replace('@', char.ToLowerInvariant(name[0]));
        }
    }
}
