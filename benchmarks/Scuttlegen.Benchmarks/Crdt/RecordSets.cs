using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace Scuttlegen.Benchmarks.Crdt;

/// <summary>A set of records with the generated codec, and with an <see cref="ICborCodec{TSelf}"/> that writes the same bytes.</summary>
internal static class RecordSets
{
    private const int Count = 10_000;

    public static void Run()
    {
        ValueCodec.Provide<ByHand>();
        var generated = Operations(static i => new Generated(i % 13, $"card {i}"));
        var byHand = Operations(static i => new ByHand(i % 13, $"card {i}"));
        Console.WriteLine("| `ORSet` of 10,000 records | generated, ns each | by hand | ratio |");
        Console.WriteLine("| --- | ---: | ---: | ---: |");
        foreach (var (name, ours) in generated)
        {
            var other = byHand[name];
            while (ours.IsUnfinished || other.IsUnfinished)
            {
                ours.Next();
                other.Next();
            }

            Console.WriteLine(FormattableString.Invariant(
                $"| {name} | {ours.Median / Count:0} | {other.Median / Count:0} | {ours.Median / other.Median:0.00} |"));
        }
    }

    private static Dictionary<string, Rounds> Operations<T>(Func<int, T> make)
        where T : notnull
    {
        var values = Enumerable.Range(0, Count).Select(make).ToArray();
        var copies = Enumerable.Range(0, Count).Select(make).ToArray();
        var set = Fill(values);
        return new()
        {
            ["add"] = new(() => Fill(values)),
            ["find"] = new(() => copies.Count(set.Contains)),
            ["to bytes and back"] = new(() => Bytes.Ours<ORSet<T>>(Bytes.Ours(set))),
        };
    }

    private static ORSet<T> Fill<T>(T[] values)
        where T : notnull
    {
        var set = ORSet<T>.Empty;
        for (var i = 0; i < values.Length; i++) set = set.Add(values[i], new Dot(default, (ulong)i + 1, 0));
        return set;
    }

    internal sealed record Generated(int Rank, string Name);

    internal sealed record ByHand(int Rank, string Name) : ICborCodec<ByHand>
    {
        public static int GetMaxSize(ByHand value) => 6 + CborSize.OfText(value.Name);

        public static void Write(ref CborWriter writer, ByHand value)
        {
            writer.WriteArrayHeader(2);
            writer.WriteInt32(value.Rank);
            writer.WriteString(value.Name);
        }

        public static ByHand Read(ref CborReader reader)
        {
            reader.ReadArrayHeader(2);
            return new(reader.ReadInt32(), reader.ReadString());
        }
    }
}
