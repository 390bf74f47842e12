using System.Globalization;
using System.Text;

namespace Scuttlegen.Benchmarks.Generator;

/// <summary>The generator for which the records of a <see cref="GeneratedProgram"/> are marked.</summary>
internal enum Marking
{
    None,
    MemoryPack,
    Scuttlegen,
}

/// <summary>The text of a program with so many actions, reducers and callers, each in a file of its own.</summary>
/// <param name="Actions">How many actions there are. Each has one reducer.</param>
/// <param name="IsNested">
/// Whether actions also hold a list and a record, and are spread over four stores. If not, they hold four plain values, and one store has
/// them all.
/// </param>
/// <param name="Marking">The library whose attributes the program uses. Only Scuttlegen's variant has stores.</param>
internal sealed record GeneratedProgram(int Actions, bool IsNested, Marking Marking)
{
    private const int SlicesOfStore = 10;
    private const int Payloads = 50;

    private int Stores => IsNested ? 4 : 1;

    private string Using => Marking == Marking.None ? "" : $"using {Marking};";

    private string Packable => Marking == Marking.MemoryPack ? "[MemoryPackable]" : "";

    public IEnumerable<(string Path, string Text)> Files() =>
    [
        .. Enumerable.Range(0, IsNested ? Payloads : 0).Select(i => (PayloadPath(i), Payload(i, ""))),
        .. Enumerable.Range(0, Actions).Select(i => (ActionPath(i), Action(i, ""))),
        .. Enumerable.Range(0, Actions).Select(i => (ReducerPath(i), Reducer(i, "+"))),
        .. Enumerable.Range(0, Stores).Select(i => (Name($"Stores/Store{i}.cs"), Store(i))),
        .. Enumerable.Range(0, Actions).Select(i => (CallerPath(i), Caller(i, "1"))),
    ];

    public static string ActionPath(int i) => Name($"Actions/A{i}.cs");

    public static string ReducerPath(int i) => Name($"Reducers/R{i}.cs");

    public static string CallerPath(int i) => Name($"Callers/C{i}.cs");

    public static string PayloadPath(int i) => Name($"Payloads/P{i}.cs");

    public static string BystanderPath(int i) => Name($"Bystanders/B{i}.cs");

    public string Action(int i, string member) => Name($$"""
        using System;
        using System.Collections.Immutable;
        {{Using}}

        namespace App.Feature{{i % 20}};

        /// <summary>One of many.</summary>
        {{(Marking == Marking.Scuttlegen ? Name($"[GossipAction(\"app.a{i}\")]") : Packable)}}
        public sealed partial record A{{i}}(Guid Id, string Name, int By, {{MoreMembers(i)}}{{member}});

        """);

    public string Reducer(int i, string op) => Name($$"""
        {{Using}}
        using App.Feature{{i % 20}};

        namespace App;

        /// <summary>One of many.</summary>
        internal static class R{{i}}
        {
            {{(Marking == Marking.Scuttlegen ? "[Reducer]" : "")}}
            internal static Slice{{i % (Stores * SlicesOfStore)}} Apply(Slice{{i % (Stores * SlicesOfStore)}} state, A{{i}} action)
            {
                var count = state.Count {{op}} action.By;
                foreach (var item in action.{{(IsNested ? "Tags" : "Name")}})
                {
                    if ({{(IsNested ? "item.Length" : "item")}} > count) count++;
                }

                return state with { Count = count, Last = action.Name };
            }
        }

        """);

    public string Payload(int i, string member) => Name($$"""
        {{Using}}

        namespace App;

        {{Packable}}
        public sealed partial record P{{i}}(int X, string Text, P{{i}}? Before{{member}});

        """);

    public static string Bystander(int i, string member, string value) => Name($$"""
        using System;
        using System.Collections.Generic;
        using System.Linq;

        namespace App.Bystanders;

        /// <summary>Has nothing to do with actions.</summary>
        internal sealed class B{{i}}
        {
            private readonly List<string> _lines = new();

            public int Count => _lines.Count;

            public string Find(Func<string, bool> isMatch)
            {
                var number = {{value}};
                foreach (var line in _lines.Where(isMatch))
                {
                    if (number++ > 3) return line;
                }

                return "";
            }
            {{member}}
        }

        """);

    /// <summary>Two calls for each action. The other variants call a store that takes any object.</summary>
    public string Caller(int i, string value) => Name($$"""
        using App.Feature{{i % 20}};

        namespace App;

        internal static class C{{i}}
        {
            internal static void Click(Store{{i % (Stores * SlicesOfStore) / SlicesOfStore}} store, A{{i}} action)
            {
                store.Dispatch(action);
                store.Dispatch(_ => action with { By = {{value}} });
            }
        }

        """);

    private string MoreMembers(int i) =>
        IsNested ? Name($"ImmutableArray<string> Tags, App.P{i % Payloads}? Payload, DateTimeOffset? At = null") : "bool IsDone";

    private string Store(int store)
    {
        var slices = Enumerable.Range(store * SlicesOfStore, SlicesOfStore).ToList();
        var text = new StringBuilder(Using + "\n\nnamespace App;\n\n");
        foreach (var slice in slices)
            text.Append(Name($"public sealed record Slice{slice}(int Count, string Last) {{ public static Slice{slice} Initial {{ get; }} = new(0, \"\"); }}\n"));
        text.Append(Name($"public sealed record State{store}({string.Join(", ", slices.Select(s => Name($"Slice{s} Of{s}")))});\n"));
        var plain = Name($"public abstract void Dispatch(object a); public abstract void Dispatch<T>(System.Func<State{store}, T> a);");
        text.Append(Marking == Marking.Scuttlegen
            ? Name($"[GossipStore(typeof(State{store}))] public sealed partial class Store{store};\n")
            : Name($"public abstract class Store{store} {{ {plain} }}\n"));
        return text.ToString();
    }

    private static string Name(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
