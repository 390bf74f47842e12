using Scuttlegen.Crdt.Marks;
using Scuttlegen.Crdt.Undo;

namespace Scuttlegen.Crdt.Tests;

public sealed class FormerLayoutsTests
{
    /// <summary>Marks and texts of different versions are mixed, so some marks wait for their anchors.</summary>
    [Fact]
    public void A_range_has_the_winners_of_the_whole_layout()
    {
        for (var seed = 0; seed < 30; seed++)
        {
            var random = new Random(seed);
            var versions = Write(random);
            var layouts = new FormerLayouts();
            for (var query = 0; query < 200; query++)
            {
                var former = new RichText(Any().Text, Any().Marks);
                var now = query % 50 == 0 ? Any().Text : versions[^1].Text;
                var start = random.Next(former.Text.Length + 1);
                var end = random.Next(start, former.Text.Length + 2);
                Assert.Equal(WinnersOf(former.GetLayout().SegmentsIn(start, end)), WinnersOf(layouts.SegmentsIn(former, start, end, now)));
            }

            RichText Any() => versions[random.Next(versions.Count)];
        }
    }

    private static List<RichText> Write(Random random)
    {
        var writer = new Writer(1);
        writer.TypePlain(0, "ab\ncd");
        var versions = new List<RichText>();
        while (versions.Count < 40)
        {
            var start = random.Next(writer.Text.Length);
            var length = 1 + random.Next(writer.Text.Length - start);
            if (random.Next(4) == 0) writer.TypePlain(start, "x");
            else writer.Format(start, length, random.Next(2) == 0 ? "bold" : "link", random.Next(3) == 0 ? null : "true");
            versions.Add(new RichText(writer.Text, writer.Marks));
        }

        return versions;
    }

    private static IEnumerable<(int Index, Mark Winner)> WinnersOf(IEnumerable<Segment> segments) =>
        from segment in segments
        from index in Enumerable.Range(segment.Start, segment.End - segment.Start)
        from winner in segment.Winners.ToArray()
        select (index, winner.Value);
}
