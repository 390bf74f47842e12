using System.Text;
using Scuttlegen.Crdt;

namespace Scuttlegen.Authority.Tests.Undo;

/// <summary>Seeded stories of edits, undos and redos. Each letter, item and node is unique, and tells its author.</summary>
public sealed class UndoLawTests
{
    private const int Stories = 20, Moves = 50;

    public static TheoryData<string> Types => ["text", "list", "tree", "set", "multimap", "map"];

    [Theory]
    [MemberData(nameof(Types))]
    public async Task Alone_undo_and_redo_restore_each_earlier_value(string type)
    {
        for (var seed = 0; seed < Stories; seed++)
        {
            await using var ann = await Author.OpenAsync();
            var (story, past, future) = (new Story(type, seed), new Stack<string>(), new Stack<string>());
            for (var move = 0; move < Moves || past.Count > 0; move++)
            {
                var (roll, before) = (move < Moves ? story.Random.Next(10) : 5, story.Show(ann));
                var (from, to) = roll < 8 ? (past, future) : (future, past);
                if (roll < 5)
                {
                    story.Edit(ann, parity: 0);
                    past.Push(before);
                    future.Clear();
                }
                else if (from.TryPop(out var expected))
                {
                    var count = ann.Store.History.Count;
                    Assert.Null(roll < 8 ? ann.Stack.Undo() : ann.Stack.Redo());
                    Assert.True(expected == story.Show(ann), $"Seed {seed}, move {move}: {story.Show(ann)} instead of {expected}");
                    if (ann.Store.History.Count > count) to.Push(before);
                }
            }

            Assert.False(ann.Stack.CanUndo);
        }
    }

    [Theory]
    [InlineData("text")]
    [InlineData("list")]
    [InlineData("set")]
    [InlineData("multimap")]
    [InlineData("files")]
    public async Task Undoing_everything_beside_concurrent_edits_leaves_exactly_the_work_of_the_other(string type)
    {
        for (var seed = 0; seed < Stories; seed++)
        {
            await using var ann = await Author.OpenAsync();
            await using var bob = await Author.OpenAsync(2, ann.Clock);
            var (story, bobs) = (new Story(type, seed), new HashSet<int>());
            for (var move = 0; move < Moves; move++)
            {
                ann.Clock.Advance(TimeSpan.FromSeconds(1));
                var (roll, before) = (story.Random.Next(10), story.Elements(ann));
                if (roll < 3) story.Edit(ann, parity: 0);
                else if (roll < 5) bobs.UnionWith(story.Add(bob));
                else if (roll < 6) ann.Hear(bob);
                else if (roll < 7) bob.Hear(ann);
                else if (roll < 9) Undo(before);
                else ann.Redo();
            }

            while (ann.Stack.CanUndo) Undo(story.Elements(ann));
            ann.Hear(bob);
            bob.Hear(ann);
            Assert.True(bobs.Order().SequenceEqual(story.Elements(ann).Order()), $"Seed {seed}: {story.Show(ann)}");
            Assert.Equal(ann.Sheet, bob.Sheet);

            void Undo(int[] before)
            {
                ann.Undo();
                Assert.True(before.Except(story.Elements(ann)).All(int.IsEvenInteger), $"Seed {seed}: an undo has removed Bob's work");
            }
        }
    }

    [Theory]
    [InlineData("text")]
    [InlineData("list")]
    public async Task A_deletion_and_its_undo_keep_the_order_with_concurrent_insertions(string type)
    {
        for (var seed = 0; seed < Stories; seed++)
        {
            await using var ann = await Author.OpenAsync();
            await using var bob = await Author.OpenAsync(2, ann.Clock);
            var story = new Story(type, seed);
            for (var count = 0; count < 5; count++) story.Add(bob);
            ann.Hear(bob);
            story.Delete(ann);
            for (var count = 0; count < 3; count++) story.Add(bob);
            ann.Hear(bob);
            ann.Undo();
            Assert.True(story.Show(bob) == story.Show(ann), $"Seed {seed}: {story.Show(ann)} instead of {story.Show(bob)}");
        }
    }

    [Theory]
    [InlineData("tree")]
    [InlineData("map")]
    public async Task An_undo_keeps_the_later_values_of_the_other(string type)
    {
        for (var seed = 0; seed < Stories; seed++)
        {
            await using var ann = await Author.OpenAsync();
            await using var bob = await Author.OpenAsync(2, ann.Clock);
            var story = new Story(type, seed);
            for (var count = 0; count < 8; count++) story.Edit(ann, parity: 0);
            bob.Hear(ann);
            story.Edit(ann, parity: 0);
            var step = story.Values(ann);
            ann.Clock.Advance(TimeSpan.FromSeconds(1));
            for (var count = 0; count < 3; count++) story.Edit(bob, parity: 1);
            ann.Hear(bob);
            var bobs = story.Values(ann).Except(step).ToList();
            ann.Undo();
            Assert.True(!bobs.Except(story.Values(ann)).Any(), $"Seed {seed}");
        }
    }

    private sealed class Story(string type, int seed)
    {
        private int _count;

        public Random Random { get; } = new(seed);

        public int[] Elements(Author author) => type switch
        {
            "text" => [.. author.Text.EnumerateRunes().Select(static rune => rune.Value & 0xfff)],
            "list" => [.. author.Sheet.List.Select(int.Parse)],
            "set" => [.. author.Sheet.Tags],
            "multimap" => [.. author.Sheet.Links.SelectMany(static entry => entry.Value)],
            _ => [.. author.Sheet.Files.SelectMany(static entry => entry.Value)],
        };

        /// <summary>The price of each key, or the parent of each node.</summary>
        public string[] Values(Author author) => type == "map"
            ? [.. author.Sheet.Prices.Select(static entry => $"{entry}")]
            : [.. author.Sheet.Tree.Concat(author.Sheet.Tree.Below(TreeNodeId.Trash)).Select(static node => $"{node}")];

        public string Show(Author author) => type switch
        {
            "tree" => string.Join(' ', author.Sheet.Tree.OrderBy(static node => node.Value)),
            "map" => string.Join(' ', Values(author)),
            _ => string.Join(' ', Elements(author)),
        };

        /// <summary>Makes one step: an action, several updates, or a group.</summary>
        public void Edit(Author author, int parity)
        {
            var (roll, sheet) = (Random.Next(6), author.Sheet);
            using var step = author.Stack.BeginStep();
            if (roll == 0)
            {
                // All of these are prepared against the same value, as a text box does.
                author.Stack.Dispatch([Action(sheet, parity), Action(sheet, parity), Action(sheet, parity)]);
                return;
            }

            author.Stack.Dispatch(Action(sheet, parity));
            if (roll < 3) author.Stack.Dispatch(Action(roll == 1 ? sheet : author.Sheet, parity));
        }

        public int[] Add(Author author)
        {
            var before = Elements(author);
            author.Stack.Dispatch(Addition(author.Sheet, parity: 1));
            return [.. Elements(author).Except(before)];
        }

        public void Delete(Author author) => author.Stack.Dispatch(Deletion(author.Sheet, parity: 0));

        private IGossipAction Action(Sheet sheet, int parity) => (type, Random.Next(5)) switch
        {
            ("text", 0) => new TypedShort(TextEdit(sheet.Text, Random.Next(4), Letters(parity)).ShortFor(Self(parity))),
            ("list", 0 or 4) when sheet.List.Count is > 0 and var count =>
                new Listed(sheet.List.PrepareMove(Random.Next(count), Random.Next(count))),
            ("tree", < 3) when (Node(sheet), Node(sheet)) is var (node, parent) && node != parent && node != TreeNodeId.Root =>
                new NodeMoved(node, Random.Next(4) == 0 ? TreeNodeId.Trash : parent),
            (not ("tree" or "files"), 1 or 2) => Deletion(sheet, parity),
            _ => Addition(sheet, parity),
        };

        private IGossipAction Addition(Sheet sheet, int parity) => type switch
        {
            "text" => new Typed(TextEdit(sheet.Text, 0, Letters(parity))),
            "list" => new Listed(sheet.List.PrepareInsert(Random.Next(sheet.List.Count + 1), $"{Next(parity)}", $"{Next(parity)}")),
            "tree" => new NodeCreated(Node(sheet), Next(parity)),
            "set" => new Tagged(Few(parity)),
            "multimap" when Few(parity) is var value => new Linked(value % 3, value),
            "files" => new Filed(Random.Next(3), Next(parity)),
            _ => new Priced(Random.Next(3), Next(parity)),
        };

        private IGossipAction Deletion(Sheet sheet, int parity) => type switch
        {
            "text" => new Typed(TextEdit(sheet.Text, 1 + Random.Next(6), "")),
            "list" when Random.Next(sheet.List.Count) is var index =>
                new Listed(sheet.List.PrepareRemove(index, Math.Min(1 + Random.Next(5), sheet.List.Count - index))),
            "set" => new Untagged(sheet.Tags.Observe(Few(parity))),
            "multimap" when Few(parity) is var value => new Unlinked(value, sheet.Links.Observe(value % 3, value)),
            _ => new Priced(Random.Next(3), null),
        };

        private ReplicatedText.Edit TextEdit(ReplicatedText text, int deleted, string inserted)
        {
            var widths = text.ToString().EnumerateRunes().Select(static rune => rune.Utf16SequenceLength).ToList();
            var index = Random.Next(widths.Count + 1);
            return text.PrepareReplace(widths.Take(index).Sum(), widths.Skip(index).Take(deleted).Sum(), inserted);
        }

        // A third of the letters are surrogate pairs.
        private string Letters(int parity) => string.Concat(
            Enumerable.Range(0, 1 + Random.Next(3)).Select(_ => new Rune((Random.Next(3) == 0 ? 0x20000 : 0x5000) + Next(parity))));

        private TreeNodeId Node(Sheet sheet) =>
            sheet.Tree.Select(static node => node.Id).Append(TreeNodeId.Root).ElementAt(Random.Next(sheet.Tree.Count + 1));

        private int Next(int parity) => (2 * ++_count) + parity;

        // Ann uses a few elements again and again.
        private int Few(int parity) => parity == 0 ? 2 * Random.Next(3) : Next(parity);

        private static Source Self(int parity) => new(Room.Peer((byte)(parity + 1)), default);
    }
}
