using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Libraries;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

/// <summary>Code without a mark that decides a state, because generated code or the runtime calls it.</summary>
public sealed class GeneratedCallTests
{
    [Fact]
    public Task A_result_that_depends_on_the_runtime_is_an_error_here_too() => CheckAsync("""
        [GossipAction] public sealed partial record Priced
        {
            public Priced(double price)
            {
                if (Math.Round(price, 2) != price) throw new ArgumentException("Too fine."); // SCUT1020
                Price = price;
            }

            public double Price { get; }
        }
        """);

    [Fact]
    public Task Decoding_runs_constructors_and_comparisons() => CheckAsync("""
        [GossipAction] public sealed partial record Booked
        {
            public Booked(DateTime start)
            {
                if (start < DateTime.UtcNow) throw new ArgumentException("Too late."); // SCUT1001
                Start = start;
            }

            public DateTime Start { get; }
        }

        [GossipAction] public sealed partial record Planned(ImmutableArray<Slot> Slots, ImmutableSortedSet<Rank> Ranks, Counted Count);
        public sealed record Slot(int Year)
        {
            public int Year { get; init; } = Year < DateTime.UtcNow.Year ? throw new ArgumentException("Past.") : Year; // SCUT1001
        }

        public sealed record Rank(int Value) : IComparable<Rank>
        {
            public int CompareTo(Rank? other) => Random.Shared.Next(); // SCUT1002
        }

        public sealed record Counted
        {
            private static int _made;
            public Counted() => _made++; // SCUT2003
        }
        """);

    [Fact]
    public Task Values_that_decoding_overwrites_and_code_of_the_author_are_free() => CheckAsync("""
        [GossipAction] public sealed partial record Noted(string Text, DateTime At)
        {
            public Noted(string text) : this(text, DateTime.UtcNow) { }
            public Guid Id { get; init; } = Guid.NewGuid();
            public TimeSpan Age => DateTime.UtcNow - At;
            public static Noted Create() => new("", DateTime.UtcNow);
        }

        [GossipAction] public sealed partial record Named(ImmutableHashSet<Tag> Tags, ImmutableSortedSet<Tag> Sorted)
        {
            private readonly string _name = Guid.NewGuid().ToString();
            public string Name { get => _name; init => _name = value.Trim(); }
        }

        public sealed class Tag(string text) : IEquatable<Tag>, IComparable<Tag>
        {
            public string Text { get; } = text;
            public bool Equals(Tag? other) => ReferenceEquals(this, other) || Text == other?.Text;
            public override bool Equals(object? other) => Equals(other as Tag);
            public override int GetHashCode() => HashCode.Combine(Text);
            public int CompareTo(Tag? other) => string.CompareOrdinal(Text, other?.Text);
        }

        public sealed record Tab { public Guid Id { get; init; } = Guid.NewGuid(); }
        public sealed record Notes { public int Count { get; init; } }
        public sealed record Desk(Notes Notes, [property: LocalSlice] Tab Tab);
        [GossipStore(typeof(Desk))] public sealed partial class DeskStore
        {
            [Reducer] public static Notes On(Notes notes, Noted action) => notes;
            [Signer] public static Noted Sign(Noted action, SignerContext context) => action with { At = DateTime.UtcNow };
        }
        """);

    [Fact]
    public Task A_state_may_begin_with_its_constructor() => CheckAsync("""
        [GossipAction] public sealed partial record Touched;
        public sealed record Desk
        {
            public Guid Id { get; init; } = Guid.NewGuid(); // SCUT1002
        }

        [GossipStore(typeof(Desk))] public sealed partial class DeskStore
        {
            [Reducer] public static Desk On(Desk desk, Touched action) => desk;
        }
        """);

    [Fact]
    public Task Codecs_and_declared_converters_are_checked() => CheckAsync("""
        using System.ComponentModel;
        using System.Globalization;
        [assembly: GossipCodec<Day, TypeConverterCodec<Day>>]

        public readonly record struct Price(decimal Value) : ICborCodec<Price>
        {
            public static int GetMaxSize(Price value) => 40;
            public static void Write(ref CborWriter writer, Price value) => writer.WriteString(value.Value.ToString()); // SCUT1006
            static Price ICborCodec<Price>.Read(ref CborReader reader) => new(decimal.Parse(reader.ReadString())); // SCUT1006
        }

        public sealed class TagsCodec : ICborCodecFor<HashSet<string>>
        {
            public static int GetMaxSize(HashSet<string> value) => 400;
            public static HashSet<string> Read(ref CborReader reader) => [.. reader.ReadString().Split(',')];
            public static void Write(ref CborWriter writer, HashSet<string> tags) => writer.WriteString(string.Join(',', tags)); // SCUT1008
        }

        [TypeConverter(typeof(DayConverter))] public sealed record Day(decimal Number);
        public sealed class DayConverter : TypeConverter
        {
            public override object ConvertFrom(ITypeDescriptorContext? context, CultureInfo? culture, object text) =>
                new Day(decimal.Parse((string)text) + DateTime.UtcNow.Day); // SCUT1001
        }
        """);

    [Fact]
    public Task Generated_JSON_metadata_reads_local_times_unless_a_converter_reads_them() => CheckAsync("""
        using System.Text.Json;
        using System.Text.Json.Serialization;
        using System.Text.Json.Serialization.Metadata;

        public sealed record Visit(DateTime? At);
        public sealed record Converted([property: JsonConverter(typeof(Lenient))] DateTime At);
        public sealed class Lenient : JsonConverter<DateTime>
        {
            public override DateTime Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) => new(reader.GetInt64());
            public override void Write(Utf8JsonWriter writer, DateTime value, JsonSerializerOptions options) { }
        }

        [Deterministic] public static class Imports
        {
            public static object? A(string text, JsonTypeInfo<Visit[]> info) => JsonSerializer.Deserialize(text, info); // SCUT1004
            public static object? B(string text, JsonSerializerContext all) =>
                JsonSerializer.Deserialize(text, typeof(Visit), all); // SCUT1004
            public static object? C(string text, JsonTypeInfo<Converted> info) => JsonSerializer.Deserialize(text, info);
            public static string D(Visit visit, JsonTypeInfo<Visit> info) => JsonSerializer.Serialize(visit, info);
        }
        """);

    [Theory]
    [InlineData(OptimizationLevel.Release)]
    [InlineData(OptimizationLevel.Debug)]
    public async Task Types_of_other_projects_are_reported_where_they_are_held(OptimizationLevel level)
    {
        const string library = """
            public sealed class Slot
            {
                public Slot(int year) => Year = year < DateTime.UtcNow.Year ? throw new ArgumentException("Past.") : year;
                public int Year { get; }
                public DateTime Made { get; init; } = DateTime.UtcNow;
            }

            public sealed class Code(string text) { public string Text { get; } = text.ToUpper(); }
            public sealed class Host(string name) { public string Name { get; } = name + Environment.MachineName; }
            public sealed record Trip(Slot[] Slots);
            public sealed record Office(Host? Host = null);
            public record Entity { public Guid Id { get; init; } = Guid.NewGuid(); }
            public record Logged { public Logged() => Console.WriteLine(); }
            """;
        const string source = """
            [GossipAction] public sealed partial record Booked(
                Entity Overwritten,
                ImmutableArray<Trip> Trips); // SCUT1001
            [GossipAction] public sealed partial record Added : Entity;
            [GossipAction] public sealed partial record Shown : Logged; // SCUT1003
            public sealed class Page { public Slot? NeverDecoded { get; set; } }
            public sealed record Desk(
                Entity? Last = null,
                Code? Code = null); // SCUT1006

            [GossipStore(typeof(Desk))] public sealed partial class DeskStore
            {
                [Reducer] public static Desk On(Desk desk, Added action) => desk with { Last = new Entity { Id = action.Id } };
            }

            [GossipStore(typeof(Office))] // SCUT1005
            public sealed partial class OfficeStore
            {
                [Reducer] public static Office On(Office office, Added action) => office;
            }
            """;
        using var folder = new LibraryFolder();
        await CheckAsync(source, folder.Add(LibraryFolder.Library("Domain", library, level)));
    }

    [Fact]
    public async Task Decoding_overwrites_the_first_values_of_a_library()
    {
        const string library = """
            public abstract class Happening
            {
                protected Happening() => At = DateTime.UtcNow;
                public DateTime At { get; }
                public Guid Id { get; private set; } = Guid.NewGuid();
                public int Version { get; protected set; }
            }
            public abstract class Keyed<T> { public T? Key { get; init; } public DateTime At { get; protected set; } = DateTime.UtcNow; }
            public abstract class Sent(Guid id) { protected Sent() : this(Guid.NewGuid()) { } public Guid Id { get; } = id; }
            public abstract record Noted { public DateTime At { get; } = DateTime.UtcNow; }
            public sealed class Line
            {
                public int Count { get; set; }
                public Guid Id { get; private set; } = Guid.NewGuid();
                public DateTime At { get; set; } = DateTime.UtcNow;
            }
            """;
        const string source = """
            [GossipAction(AllMembers = true)] public sealed partial class Done(int count) : Happening { public int Count { get; } = count; }
            [GossipAction(AllMembers = true)] public sealed partial class Redone : Happening { public Redone() { _ = Version; } }
            [GossipAction(AllMembers = true)] public sealed partial class Found : Keyed<int>;
            [GossipAction(AllMembers = true)] public sealed partial class Mailed : Sent;
            public abstract class Entity { public virtual Guid Id { get; init; } = Guid.NewGuid(); }
            [GossipAction(AllMembers = true)] public sealed partial class Saved : Entity;
            [GossipAction(AllMembers = true)] public sealed partial record Seen(int Count) : Noted;
            [GossipAction(AllMembers = true)] public sealed partial record Added(Line Line);
            [GossipAction(AllMembers = true)] public sealed partial class Checked : Happening
            {
                public Checked() { if (At.Year > 2030) throw new InvalidOperationException(); } // SCUT1001
            }
            """;
        using var folder = new LibraryFolder();
        await CheckAsync(source, folder.Add(LibraryFolder.Library("Domain", library)));
    }

    [Fact]
    public Task The_default_of_one_member_does_not_depend_on_other_initializers() => CheckAsync("""
        public abstract record Stamped { public Guid Id { get; init; } = Guid.NewGuid(); }
        [GossipAction] public sealed partial record Tagged(int Row) : Stamped
        {
            public required string Name { get; init; }
            public ImmutableList<string> Keys { get; init; } = [];
            public DateTime At { get; init; } = DateTime.UtcNow;
        }

        [GossipAction] public sealed partial class Logged
        {
            public ImmutableList<string> Keys { get; init; } = [];
            public int Key { get; init; } = Console.Read(); // SCUT1003
        }

        public sealed class Clock
        {
            public DateTime At { get; } = DateTime.UtcNow; [Deterministic] public static DateTime Read() => new Clock().At; // SCUT1001
        }
        """);

    private static async Task CheckAsync(string source, params MetadataReference[] libraries)
    {
        source = "using System.Collections.Immutable; using Scuttlegen.Wire;\n" + source;
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], parseOptions: Programs.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(
                Programs.Compile(("Test.cs", source)).AddReferences(libraries), out var generated, out _,
                TestContext.Current.CancellationToken);
        var program = (CSharpCompilation)generated;
        Assert.DoesNotContain(
            await Analysis.RunAsync(program, analyzers: [new GossipAnalyzer()]), found => found.Severity == DiagnosticSeverity.Error);

        var built = await Analysis.BuildAsync(program);
        Analysis.AssertMarked(source, built);
        Analysis.AssertMarked(source, await Analysis.RunAsync(program, analyzers: [new EffectAnalyzer()]));
        Assert.All(built, static found => Assert.Equal(DiagnosticSeverity.Error, found.Severity));
    }
}
