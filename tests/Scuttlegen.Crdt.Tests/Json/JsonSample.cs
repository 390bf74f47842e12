using System.Globalization;
using System.Text.Json;
using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Xunit;

namespace Scuttlegen.Crdt.Tests;

/// <summary>A value of one type, with what people see of it in its JSON.</summary>
internal abstract class JsonSample(Type type)
{
    public Type Type { get; } = type;

    /// <summary>The type without its arguments: what a list of all types is compared by.</summary>
    public Type Definition => Type.IsGenericType ? Type.GetGenericTypeDefinition() : Type;

    /// <summary>It comes back equal, from the same text under every culture, alone and wherever it may stand.</summary>
    public abstract void CheckRoundTrip();

    /// <summary>Damaged bytes are refused, or are another value's.</summary>
    public abstract void CheckDamage(int rounds);

    /// <summary>No container shows its bytes if the converter for values is an attribute.</summary>
    public abstract void CheckInContainers();

    /// <summary>A CRDT needs a converter, except in responses, which show its value. Edits, removals and deltas are always whole.</summary>
    public abstract void CheckDefaults();
}

/// <param name="value">The value.</param>
/// <param name="shown">The JSON of its member <c>value</c>; <see langword="null"/> if it has none.</param>
internal sealed class JsonSample<T>(T value, string? shown) : JsonSample(typeof(T))
    where T : ICborCodec<T>, IEquatable<T>
{
    private sealed record Holder(T One, IReadOnlyList<T> Many, Dictionary<string, T> Named);

    public override void CheckInContainers() => ValueJsonTests.CheckInContainers(value, shown);

    public override void CheckDefaults()
    {
        var response = new JsonSerializerOptions();
        Json.CrdtResponses.WriteValues(response);
        var whole = WholeJson.Of(value);
        CheckSame(JsonSerializer.Deserialize<T>(whole, response)!);
        if (Type.IsNested || !Type.GetInterfaces().Any(static one => one.Name == "ICrdt`1"))
        {
            Assert.Equal((whole, whole), (JsonSerializer.Serialize(value), JsonSerializer.Serialize(value, response)));
            return;
        }

        var refusal = Assert.Throws<NotSupportedException>(() => JsonSerializer.Serialize(new Holder(value, [], []), JsonSerializerOptions.Web));
        Assert.Contains("CrdtJsonConverterFactory()", refusal.Message, StringComparison.Ordinal);
        if (shown is null)
        {
            Assert.Throws<NotSupportedException>(() => JsonSerializer.Serialize(value, response));
            return;
        }

        Assert.Equal(shown, JsonSerializer.Serialize(value, response));
        using var bridge = new CrdtJsonScope(CrdtJsonForm.Value);
        Assert.Equal(shown, JsonSerializer.Serialize(value));
    }

    public override void CheckRoundTrip()
    {
        var json = WholeJson.Of(value);
        var state = Convert.ToBase64String(CodecLaws.Encode(value));
        Assert.Equal(shown is null ? $$"""{"state":"{{state}}"}""" : $$"""{"value":{{shown}},"state":"{{state}}"}""", json);
        CheckSame(JsonSerializer.Deserialize<T>(json)!);
        Assert.Equal(json, WholeJson.Of(JsonSerializer.Deserialize<T>(json)));
        CheckSame(JsonSerializer.Deserialize<T>($$"""{"state":"{{state}}"}""")!);
        CheckSame(JsonSerializer.Deserialize<T>($$""" { "state" : "{{state}}", "value" : {"edited":[1,{}]} } """)!);

        var before = CultureInfo.CurrentCulture;
        try
        {
            foreach (var culture in new[] { "sv-SE", "tr-TR", "de-DE", "ar-SA" })
            {
                CultureInfo.CurrentCulture = CultureInfo.GetCultureInfo(culture);
                Assert.Equal(json, WholeJson.Of(value));
                CheckSame(JsonSerializer.Deserialize<T>(json)!);
            }
        }
        finally
        {
            CultureInfo.CurrentCulture = before;
        }

        var web = WholeJson.Web;
        var held = JsonSerializer.Deserialize<Holder>(JsonSerializer.Serialize(new Holder(value, [value, value], new() { ["a"] = value }), web), web)!;
        foreach (var copy in new[] { held.One, held.Many[0], held.Many[1], held.Named["a"] }) CheckSame(copy);
    }

    public override void CheckDamage(int rounds)
    {
        var bytes = CodecLaws.Encode(value);
        var random = new Random(bytes.Length);
        for (var round = 0; round < rounds; round++)
        {
            var damaged = bytes.ToArray();
            damaged[random.Next(damaged.Length)] ^= (byte)(1 << random.Next(8));
            if (round % 4 == 0) damaged = damaged[..random.Next(damaged.Length)];
            try
            {
                Assert.Equal(damaged, CodecLaws.Encode(JsonSerializer.Deserialize<T>($$"""{"state":"{{Convert.ToBase64String(damaged)}}"}""")!));
            }
            catch (JsonException refused)
            {
                Assert.Contains("offset", refused.Message, StringComparison.Ordinal);
                Assert.IsType<WireFormatException>(refused.InnerException);
            }
        }
    }

    private void CheckSame(T copy)
    {
        Assert.True(value.Equals(copy));
        Assert.Equal(CodecLaws.Encode(value), CodecLaws.Encode(copy));
    }
}
