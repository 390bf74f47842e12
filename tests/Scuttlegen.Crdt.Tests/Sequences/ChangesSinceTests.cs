namespace Scuttlegen.Crdt.Tests;

/// <summary><see cref="ReplicatedText.ChangesSince"/> and <see cref="ReplicatedText.PrepareEdits"/>, which connect an editor.</summary>
public sealed class ChangesSinceTests
{
    private static readonly string[] Letters = ["a", "b", "\n", "😀"];

    private readonly TextAuthors _authors = new();

    [Fact]
    public void A_letter_that_is_typed_among_equal_ones_is_found_at_its_place()
    {
        var older = _authors.Write("aaaa");
        var newer = _authors.Apply(older, 1, older.PrepareEdits([new(1, 0, "a"), new(3, 1, "")]));
        Assert.Equal([new TextChange(1, 0, "a"), new TextChange(3, 1, "")], newer.ChangesSince(older));
        Assert.Equal([new TextChange(1, 1, ""), new TextChange(4, 0, "a")], older.ChangesSince(newer));
        Assert.Empty(newer.ChangesSince(newer));
    }

    [Fact]
    public void Changes_equal_a_naive_comparison_of_dots()
    {
        for (var seed = 0; seed < 12; seed++)
        {
            // The values branch and merge, so characters vanish and return between two of them.
            var random = new Random(seed);
            List<ReplicatedText> values = [ReplicatedText.Empty];
            for (var step = 0; step < 500; step++)
            {
                var text = values[^random.Next(1, Math.Min(values.Count, 3) + 1)];
                values.Add(step % 5 == 0 ? text.Merge(values[^1]) : Change(text, random));
            }

            for (var pair = 0; pair < 40; pair++)
            {
                var index = random.Next(values.Count);
                var (older, newer) = (values[index], values[Math.Clamp(index + random.Next(-40, 40), 0, values.Count - 1)]);
                Assert.True(CompareNaively(older, newer).SequenceEqual(newer.ChangesSince(older)), $"Seed {seed}, pair {pair}");
            }
        }
    }

    [Fact]
    public void Unrelated_texts_with_the_same_dots_still_give_the_newer_text()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var (older, newer) = (Write(), Write());
            Assert.Equal(newer.ToString(), Apply(older.ToString(), newer.ChangesSince(older)));

            ReplicatedText Write()
            {
                var (authors, text) = (new TextAuthors(), ReplicatedText.Empty);
                for (var i = 0; i < 12; i++) text = authors.Apply(text, 1, text.PrepareEdits(DrawChanges(text.ToString(), random)));
                return text;
            }
        }
    }

    [Fact]
    public void Shared_parts_are_not_visited()
    {
        var (random, older) = (new Random(1), _authors.Write(new string('x', 5000)));
        for (var i = 0; i < 5000; i++) older = older.Insert(random.Next(older.Length), "y", _authors.Next(1));
        ReplicatedText newer = older.Insert(7000, "z", _authors.Next(2)).Value.Delete(100, 1);

        // Each piece that is visited makes a string, and there are thousands.
        var before = GC.GetAllocatedBytesForCurrentThread();
        var changes = newer.ChangesSince(older);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 16 * 1024);
        Assert.Equal([new TextChange(100, 1, ""), new TextChange(7000, 0, "z")], changes);
    }

    [Theory]
    [InlineData(2, 1, 1, 0)]
    [InlineData(0, 2, 1, 0)]
    [InlineData(0, 0, 3, 9)]
    [InlineData(-1, 0, 3, 0)]
    public void Changes_that_overlap_or_leave_the_text_are_refused(int first, int firstLength, int second, int secondLength) =>
        Assert.Throws<ArgumentOutOfRangeException>(() =>
            _authors.Write("abcd").PrepareEdits([new(first, firstLength, "x"), new(second, secondLength, "y")]));

    private static string Apply(string text, IEnumerable<TextChange> changes) => changes.Reverse()
        .Aggregate(text, static (text, change) => text.Remove(change.Index, change.DeletedLength).Insert(change.Index, change.Text));

    private static List<TextChange> DrawChanges(string text, Random random)
    {
        var places = Enumerable.Range(0, text.Length + 1).Where(index => index == text.Length || !char.IsLowSurrogate(text[index]))
            .ToList();
        var changes = new List<TextChange>();
        for (var at = random.Next(places.Count); at < places.Count && changes.Count < 3; at += random.Next(6))
        {
            var end = Math.Min(at + random.Next(3), places.Count - 1);
            changes.Add(new TextChange(places[at], places[end] - places[at], string.Concat(random.GetItems(Letters, random.Next(4)))));
            at = end;
        }

        return changes;
    }

    private static List<TextChange> CompareNaively(ReplicatedText older, ReplicatedText newer)
    {
        var (oldDots, newDots, text) = (DotsOf(older), DotsOf(newer), newer.ToString());
        var kept = oldDots.Intersect(newDots).ToHashSet();
        var changes = new List<TextChange>();
        for (int from = 0, to = 0; from < oldDots.Count || to < newDots.Count; from++, to++)
        {
            var (index, start) = (from, to);
            while (from < oldDots.Count && !kept.Contains(oldDots[from])) from++;
            while (to < newDots.Count && !kept.Contains(newDots[to])) to++;
            if (from > index || to > start) changes.Add(new TextChange(index, from - index, text[start..to]));
        }

        return changes;

        static List<SequenceAnchor> DotsOf(ReplicatedText text) => [.. Enumerable.Range(0, text.Length).Select(text.AnchorAt)];
    }

    private ReplicatedText Change(ReplicatedText text, Random random)
    {
        var changes = DrawChanges(text.ToString(), random);
        var changed = _authors.Apply(text, random.Next(1, 4), text.PrepareEdits(changes));
        Assert.Equal(Apply(text.ToString(), changes), changed.ToString());
        return changed;
    }
}
