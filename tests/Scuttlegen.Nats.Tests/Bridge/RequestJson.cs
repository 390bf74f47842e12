using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Nats.Bridge;

namespace Scuttlegen.Nats.Tests.Bridge;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Shape))]
[JsonSerializable(typeof(Basket[]))]
[JsonSerializable(typeof(Rating))]
internal sealed partial class RequestJson : JsonSerializerContext
{
    /// <summary>Offers the command "echo", which stores a request as it was read, and the value "last" with that JSON.</summary>
    public static NatsBridgeOptions<Ledger> Echo<TRequest>() => new NatsBridgeOptions<Ledger>("ledger.north", Default)
        .WithCommand<TRequest>("echo", static (_, request) => new Noted(JsonSerializer.Serialize(request, typeof(TRequest), Default)))
        .WithValue("last", Last);

    public static string Last(Ledger ledger) => ledger.Notes.IsEmpty ? "" : ledger.Notes[^1].Split('#')[0];
}

/// <summary>The cases nest in each other, so a test can combine them freely.</summary>
[JsonDerivedType(typeof(Of<Shape>), "record")]
[JsonDerivedType(typeof(Of<Portion>), "struct")]
[JsonDerivedType(typeof(Of<MutablePortion?>), "mutable")]
[JsonDerivedType(typeof(Of<Line>), "line")]
[JsonDerivedType(typeof(WithInit), "init")]
[JsonDerivedType(typeof(WithSet), "set")]
[JsonDerivedType(typeof(WithList), "list")]
[JsonDerivedType(typeof(WithMap), "map")]
[JsonDerivedType(typeof(WithGaps), "gaps")]
[JsonDerivedType(typeof(WithAny), "any")]
[JsonDerivedType(typeof(WithNaN), "nan")]
[JsonDerivedType(typeof(WithName), "name")]
[JsonDerivedType(typeof(WithFilledList), "filled")]
[JsonDerivedType(typeof(Of<double>), "double")]
[JsonDerivedType(typeof(Of<float?>), "float")]
[JsonDerivedType(typeof(Of<DayOfWeek>), "enum")]
[JsonDerivedType(typeof(Of<FileShare>), "flags")]
[JsonDerivedType(typeof(Of<DateTime?>), "time")]
[JsonDerivedType(typeof(Of<DateTimeOffset>), "offset")]
[JsonDerivedType(typeof(Of<Dictionary<DateTime, int>>), "byTime")]
[JsonDerivedType(typeof(Of<ImmutableDictionary<DayOfWeek, int>>), "byEnum")]
internal abstract record Shape
{
    internal sealed record Of<T>(T Value) : Shape;

    internal sealed record WithList(ImmutableArray<Shape> Value) : Shape;

    internal sealed record WithMap(Dictionary<string, Shape[]> Value) : Shape;

    internal sealed record WithGaps(List<string?> Value) : Shape;

    internal sealed record WithAny(Dictionary<string, object> Value) : Shape;

    internal sealed record WithNaN([property: JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)] double Value) : Shape;

    internal sealed record WithName([property: JsonConverter(typeof(JsonStringEnumConverter<DayOfWeek>))] DayOfWeek? Value) : Shape;

    internal sealed record WithFilledList : Shape
    {
        [JsonObjectCreationHandling(JsonObjectCreationHandling.Populate)]
        public List<int> Value { get; } = [];
    }

    internal sealed record WithInit : Shape
    {
        public Shape? Value { get; init; }

        public int Stock { get; init; }
    }

    internal sealed record WithSet : Shape
    {
        public Shape? Value { get; set; }

        public int Stock { get; set; } = 40;

        public int Twice => 2 * Stock;
    }

    internal readonly record struct Portion(Shape Part, int Cents, int Count = 1);

    internal readonly record struct Line(Shape Part, string? Note, int? Cents, int Count = 1);

    internal record struct MutablePortion(Shape Part, int Cents)
    {
        public int Count { get; set; } = 1;
    }
}

internal sealed class Basket
{
    public int Weight = 1;

    private readonly List<string> _tags = [];

    public int Count { get; private set; }

    public List<int> Items { get; } = [];

    public IReadOnlyList<string> Tags => _tags;

    public bool IsEmpty => Count == 0;

    [JsonIgnore]
    public int Discount { get; set; }
}

internal sealed class Rating
{
    private int _votes;

    public int Votes { get => _votes; set => _votes = Math.Max(0, value); }

    public int Share => 100 / _votes;

    public List<int> Counts => [_votes];

    [JsonIgnore]
    public int Bonus { get; set; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenReading)]
    public int Rank { get; set; }
}
