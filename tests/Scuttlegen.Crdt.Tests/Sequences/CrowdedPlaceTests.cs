namespace Scuttlegen.Crdt.Tests.Sequences;

public sealed class CrowdedPlaceTests
{
    /// <summary>Authors who rarely meet insert near the top, so most insertions have concurrent ones before them.</summary>
    [Fact]
    public void The_order_is_that_of_the_reference_tree()
    {
        for (var seed = 0; seed < 150; seed++)
        {
            var random = new Random(seed);
            var lists = Enumerable.Repeat(ReplicatedList<int>.Empty, 5).ToArray();
            var known = Array.ConvertAll(lists, static _ => new HashSet<FugueTree<int>.Edit>());
            var deltas = new ReplicatedList<int>.Delta[60];
            for (var step = 0; step < deltas.Length; step++)
            {
                var author = random.Next(lists.Length);
                var seen = random.Next(4) == 0 ? random.Next(lists.Length) : author;
                known[author].UnionWith(known[seen]);
                var list = lists[author].Merge(lists[seen]);
                var (index, dot) = (Math.Clamp(random.Next(-4, 3), 0, list.Count), Peers.Dot(author, (ulong)step + 1));
                known[author].Add(new([FugueTree<int>.Of(known[author]).Insert(index, step, dot)], []));
                (lists[author], deltas[step]) = list.Insert(index, step, dot);
            }

            if (seed % 2 == 0) random.Shuffle(deltas);
            var expected = FugueTree<int>.Of(known.SelectMany(static edits => edits).Distinct()).Visible.Select(static it => it.Content);
            var actual = deltas.Aggregate(ReplicatedList<int>.Empty, static (list, delta) => list.MergeDelta(delta));
            Assert.True(expected.SequenceEqual(actual), $"Seed {seed} gives another order.");
        }
    }
}
