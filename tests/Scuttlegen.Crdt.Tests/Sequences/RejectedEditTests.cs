using Scuttlegen.Testing;
using Xunit;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Edits that do not count, and the edits that were made next to them.</summary>
public sealed class RejectedEditTests
{
    /// <summary>The authors see all insertions. Each character is inserted only once, so the expected text follows from theirs.</summary>
    [Fact]
    public void A_text_shows_all_that_was_not_rejected_in_whatever_order_the_edits_arrive()
    {
        for (var seed = 0; seed < QuickRun.Shorten(300); seed++)
        {
            var random = new Random(seed);
            var (seen, next, rejected) = (ReplicatedText.Empty, 'A', "");
            List<(ReplicatedText.Edit Edit, Dot Dot, bool Counts)> edits = [];
            for (var sequence = 1UL; sequence <= 20; sequence++)
            {
                var typed = string.Concat(Enumerable.Range(0, random.Next(1, 4)).Select(_ => next++));
                var (edit, dot) = (seen.PrepareInsert(random.Next(seen.Length + 1), typed), Peers.Dot(random.Next(2), sequence));
                seen = seen.Apply(edit, dot);
                edits.Add((edit, dot, random.Next(3) > 0));
                if (!edits[^1].Counts) rejected += typed;
            }

            var texts = new[] { edits, edits.OrderBy(_ => random.Next()).ToList() }.Select(order => order.Aggregate(
                ReplicatedText.Empty, static (text, item) =>
                {
                    text = item.Counts ? text.Apply(item.Edit, item.Dot) : text.Reject(item.Edit, item.Dot);
                    CodecLaws.CheckValue(text);
                    return text;
                })).ToList();

            Assert.Equal(string.Concat(seen.ToString().Except(rejected)), texts[0].ToString());
            Assert.Equal(CodecLaws.Encode(texts[0]), CodecLaws.Encode(texts[1]));
            Assert.False(texts[0].IsWaiting);
            CompactForm.Check(texts[0]);
        }
    }

    [Fact]
    public void A_rejected_replacement_deletes_nothing()
    {
        var text = ReplicatedText.Empty.Insert(0, "milk", Peers.Dot(0, 1)).Value;
        Assert.Equal("milk", text.Reject(text.PrepareReplace(0, 4, "tea"), Peers.Dot(1, 1)).ToString());
        SharedAssert.Same(text, text.Reject(text.PrepareDelete(0, 4), Peers.Dot(1, 1)));
    }

    [Fact]
    public void A_list_shows_what_was_put_next_to_rejected_items_and_moves()
    {
        var seen = ReplicatedList<string>.Empty;
        List<Func<ReplicatedList<string>, ReplicatedList<string>>> steps = [];
        Edit(seen.PrepareInsert(0, "a", "b", "c"), counts: true);
        Edit(seen.PrepareInsert(3, "rejected", "too"), counts: false);
        Edit(seen.PrepareInsert(5, "d"), counts: true);
        Edit(seen.PrepareMove(0, 5), counts: false);
        Edit(seen.PrepareInsert(6, "e"), counts: true);
        Edit(seen.PrepareRemove(0, 1), counts: false);

        foreach (var order in new[] { steps, Enumerable.Reverse(steps) })
        {
            var list = ReplicatedList<string>.Empty;
            foreach (var step in order) CodecLaws.CheckValue(list = step(list));
            Assert.Equal(["a", "b", "c", "d", "e"], list);
        }

        void Edit(ReplicatedList<string>.Edit edit, bool counts)
        {
            var number = (ulong)steps.Count + 1;
            var (dot, stamp) = (Peers.Dot(0, number), Peers.Stamp(number, 0));
            seen = seen.Apply(edit, dot, stamp);
            steps.Add(list => counts ? list.Apply(edit, dot, stamp) : list.Reject(edit, dot));
        }
    }
}
