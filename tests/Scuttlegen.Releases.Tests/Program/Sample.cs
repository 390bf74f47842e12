using System.Text.Json;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Testing;
using Scuttlegen.Wire;

namespace ReleaseProgram;

/// <summary>A value as a release writes it, in one line of text.</summary>
/// <param name="Name">Names the line.</param>
/// <param name="Text">What this build writes.</param>
/// <param name="Rewrite">Reads what some release wrote, and writes the value again.</param>
public sealed record Sample(string Name, string Text, Func<string, string> Rewrite)
{
    public static JsonSerializerOptions WholeJson { get; } = new() { Converters = { new CrdtJsonConverterFactory() } };

    public static Sample OfAction<T>(string name, T action)
        where T : IGossipAction<T> => new(name, Write(action), text =>
        {
            var reader = new CborReader(Convert.FromHexString(text));
            var read = ActionCodec.Read<T>(ref reader);
            reader.EnsureEnd();
            return Write(read);
        });

    /// <summary>A value with canonical bytes, and how JSON shows it. What is read from JSON must have the same bytes.</summary>
    public static IEnumerable<Sample> OfValue<T>(string name, T value)
        where T : ICborCodec<T>
    {
        yield return new Sample(name, Convert.ToHexStringLower(CodecLaws.Encode(value)), static text =>
            Convert.ToHexStringLower(CodecLaws.Encode(CodecLaws.Decode<T>(Convert.FromHexString(text)))));
        yield return new Sample(name + ".json", JsonSerializer.Serialize(value, WholeJson), static text =>
            JsonSerializer.Serialize(JsonSerializer.Deserialize<T>(text), WholeJson));
    }

    public static Sample OfText<T>(string name, T value)
        where T : ISpanParsable<T> => new(name, value.ToString()!, static text => T.Parse(text, null).ToString()!);

    private static string Write<T>(T action)
        where T : IGossipAction<T>
    {
        var writer = new CborWriter(new byte[ActionCodec.GetMaxSize(action)]);
        ActionCodec.Write(ref writer, action);
        return Convert.ToHexStringLower(writer.Written);
    }
}
