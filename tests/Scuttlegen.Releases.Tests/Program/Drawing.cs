using System.Collections.Immutable;
using System.Globalization;
using Scuttlegen;

namespace ReleaseProgram;

[GossipAction("drawn")]
public sealed partial record Drawn(int Rounds);

/// <summary>Draws with every method of the context, as text: the draws of a release are those of all that follow.</summary>
public sealed record Drawing(ImmutableList<string> Lines)
{
    public static Drawing Initial { get; } = new([]);
}

public static class DrawingReducers
{
    [Reducer]
    public static Drawing Draw(Drawing state, Drawn action, ReplayContext context)
    {
        var lines = state.Lines;
        for (var round = 0; round < action.Rounds; round++)
        {
            lines = lines.AddRange([
                Line("Next()", context.Next()),
                Line("Next(6)", context.Next(6)),
                Line("Next(-50, 50)", context.Next(-50, 50)),
                Line("Next(all)", context.Next(int.MinValue, int.MaxValue)),
                Line("NextInt64()", context.NextInt64()),
                Line("NextInt64(10^12)", context.NextInt64(1_000_000_000_000)),
                Line("NextInt64(all)", context.NextInt64(long.MinValue, long.MaxValue)),
                Line("NextUInt64()", context.NextUInt64()),
                Line("NextDouble()", BitConverter.DoubleToInt64Bits(context.NextDouble())),
                "NextBoolean() " + (context.NextBoolean() ? "true" : "false"),
                "NewGuid() " + context.NewGuid().ToString("D"),
                "NextBytes(13) " + Bytes(context),
                "Shuffle(10) " + Shuffled(context),
            ]);
        }

        return state with
        {
            Lines = lines
                .Add(Line("Sequence", context.Sequence))
                .Add("Stamp " + context.Stamp)
                .Add(Line("Timestamp", context.Timestamp.ToUnixTimeMilliseconds())),
        };
    }

    private static string Line<T>(string name, T value)
        where T : IFormattable => name + " " + value.ToString(null, CultureInfo.InvariantCulture);

    private static string Bytes(ReplayContext context)
    {
        Span<byte> bytes = stackalloc byte[13];
        context.NextBytes(bytes);
        return Convert.ToHexStringLower(bytes);
    }

    private static string Shuffled(ReplayContext context)
    {
        Span<char> items = ['0', '1', '2', '3', '4', '5', '6', '7', '8', '9'];
        context.Shuffle(items);
        return new string(items);
    }
}

[GossipStore(typeof(Drawing), Name = "drawing", OrdersByClock = false)]
public sealed partial class DrawingStore;
