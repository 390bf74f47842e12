using System.Globalization;
using System.Text;
using Jint.Native;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Crdt;
using Scuttlegen.Editors;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Three users type at random, while messages are late or lost. Each letter that they type is a different one.</summary>
public sealed class SeededExchangeTests
{
    private static readonly int Seeds =
        int.Parse(Environment.GetEnvironmentVariable("SCUTTLEGEN_EXCHANGES") ?? "25", CultureInfo.InvariantCulture);

    private static readonly string[] Keys = ["bold", "link", "comment:1"];

    private readonly JsValue _scripts = ScriptedBox.LoadScripts();

    [Fact]
    public void With_late_and_rejected_updates_each_accepted_letter_appears_once_and_in_its_place()
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var (random, log) = (new Random(seed), new List<Entry>());
            Peer[] peers = [new(1, log), new(2, log), new(3, log)];
            var typing = new Typing(random, [.. peers.Select(peer => new ScriptedBox(_scripts, peer))]);
            typing.Run(user => peers[user].Learn(random.Next(1, 4), rejects: random.Next(8) == 0));
            typing.Settle(() => Array.ForEach(peers, peer => peer.Learn(log.Count, rejects: false)));

            // A letter stays if its insertion was accepted, and no deletion of it.
            var accepted = log.Where(static entry => !entry.IsRejected).ToList();
            var expected = accepted.SelectMany(static entry => LettersOf(entry.Edit.Text))
                .Except(accepted.SelectMany(static entry => entry.Deleted));
            var text = peers[0].Read().Document!.Text.ToString();
            Assert.Equal($"Seed {seed}: {string.Concat(expected.Order())}", $"Seed {seed}: {string.Concat(LettersOf(text).Order())}");
            typing.AssertAllShow(text, seed);
            typing.AssertNothingLost(
                log.SelectMany(static entry => LettersOf(entry.Edit.Text)), log.SelectMany(static entry => entry.Deleted), seed);
            typing.AssertOrderKept(text, seed);
        }
    }

    [Fact]
    public async Task With_formats_undo_and_a_guard_each_box_ends_equal_to_the_store()
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var (random, time) = (new Random(seed), new FakeTimeProvider());
            await using var store = await NotesStore.OpenAsync(options => options with { TimeProvider = time });
            ScriptedBox[] boxes = [NewBox(), NewBox(), NewBox()];
            var typing = new Typing(random, boxes);
            typing.Run(user =>
            {
                time.Advance(TimeSpan.FromMilliseconds(random.Next(400)));
                if (store.State.IsClosed || random.Next(5) == 0) store.Dispatch(new Closed(!store.State.IsClosed));
                else if (random.Next(3) > 0) typing.Format(boxes[user], Keys[random.Next(Keys.Length)]);
                else boxes[user].Call("run", random.Next(3) == 0 ? """["redo"]""" : """["undo"]""");
            });
            typing.Settle(static () => { });
            typing.AssertAllShow(store.State.Text.ToString(), seed);
            Assert.False(store.State.Text.IsWaiting, $"Seed {seed}");
            var fresh = NewBox();
            foreach (var key in Keys)
                Assert.All(boxes, box => Assert.Equal((seed, key, fresh.ValuesOf(key)), (seed, key, box.ValuesOf(key))));

            ScriptedBox NewBox() => new(_scripts, new StoreText<Notes>(store, new SharedCarets(store, NullLogger.Instance))
            {
                Binding = new(static notes => notes.Text, static notes => notes.Marks, static (edit, marks) => new Edited(edit, marks))
                {
                    Undo = store.NewStack(),
                },
            });
        }
    }

    private static List<Rune> LettersOf(string text) => [.. text.EnumerateRunes()];

    /// <summary>The users, and their connections to .NET.</summary>
    private sealed class Typing(Random random, ScriptedBox[] boxes)
    {
        private readonly List<Rune> _typed = [], _deleted = [];

        // What the boxes have shown after each key.
        private readonly List<string> _shown = [];

        /// <param name="disturb">Does something else to a user.</param>
        public void Run(Action<int> disturb)
        {
            for (var step = 0; step < 240; step++)
            {
                var user = random.Next(boxes.Length);
                var box = boxes[user];
                switch (random.Next(40))
                {
                    case < 10: Type(box); break;
                    case < 18: box.DeliverRequest(); break;
                    case < 26: box.DeliverPatch(); break;
                    case < 30: box.Push(); break;
                    case < 35: disturb(user); break;
                    case 35: box.Call("flush"); break;
                    case 36: box.Reconnect(); break;
                    case 37: box.Call("remind"); break;
                    default: box.IsComposing = !box.IsComposing && random.Next(2) == 0; break;
                }
            }
        }

        /// <param name="sync">Brings the stores up to date.</param>
        public void Settle(Action sync)
        {
            for (var round = 0; round < 2; round++)
            {
                foreach (var box in boxes)
                {
                    box.IsComposing = false;
                    box.Call("remind");
                    box.Settle();
                }

                sync();
            }
        }

        public void AssertAllShow(string text, int seed) =>
            Assert.All(boxes, box => Assert.True(box.Text == text && box.Reloads == 0, $"Seed {seed}: {box.Text} is not {text}"));

        /// <summary>All that users did was dispatched, and nothing else. A letter that was deleted at once need not be.</summary>
        public void AssertNothingLost(IEnumerable<Rune> inserted, IEnumerable<Rune> deleted, int seed)
        {
            Assert.Distinct(inserted);
            Assert.True(_typed.Except(_deleted).All(inserted.Contains), $"Seed {seed}: a letter was lost");
            Assert.True(deleted.All(_deleted.Contains), $"Seed {seed}: a letter was deleted that no user has deleted");
        }

        public void AssertOrderKept(string text, int seed)
        {
            var final = LettersOf(text);
            foreach (var shown in _shown.Select(LettersOf))
                Assert.True(shown.Intersect(final).SequenceEqual(final.Intersect(shown)), $"Seed {seed}: letters have changed places");
        }

        public void Format(ScriptedBox box, string key)
        {
            var letters = LettersOf(box.Text);
            var at = random.Next(letters.Count + 1);
            var range = string.Concat(letters.Skip(at).Take(random.Next(1, 9)));
            var value = random.Next(4) is > 0 and var number ? $"{number}" : null;
            if (range != "") box.Format(new TextFormat(string.Concat(letters.Take(at)).Length, range.Length, key, value));
        }

        private void Type(ScriptedBox box)
        {
            var letters = LettersOf(box.Text);
            var at = random.Next(2) == 0 ? LettersOf(box.Text[..box.Caret]).Count : random.Next(letters.Count + 1);
            var deleted = letters.GetRange(at, random.Next(4) == 0 ? random.Next(Math.Min(3, letters.Count - at) + 1) : 0);

            // Every third letter is a surrogate pair, and many of these have the same first half.
            var typed = Enumerable.Range(_typed.Count, random.Next(deleted.Count > 0 ? 0 : 1, 3))
                .Select(static number => new Rune((number % 3 == 0 ? 0x20000 : 0x4E00) + number)).ToList();
            _typed.AddRange(typed);
            _deleted.AddRange(deleted);
            box.Type(string.Concat(letters.Take(at)).Length, string.Concat(deleted).Length, string.Concat(typed));
            _shown.Add(box.Text);
        }
    }

    /// <summary>An update in the authority's order. The first peer that learns of it decides whether it is rejected.</summary>
    private sealed record Entry(ReplicatedText.Edit Edit, Dot Dot, List<Rune> Deleted)
    {
        public bool? Verdict { get; set; }

        public bool IsRejected => Verdict == false;
    }

    /// <summary>A store with an authority, in short: it folds the decided updates that it knows, and then its own pending ones.</summary>
    private sealed class Peer(byte number, List<Entry> log) : ISharedText
    {
        private readonly Source _source = new(new PeerId([number, .. new byte[PeerId.Size - 1]]), 0);
        private ReplicatedText _decided = ReplicatedText.Empty, _text = ReplicatedText.Empty;

        // The values that the box may have shown. They tell which letters an edit deletes.
        private readonly HashSet<ReplicatedText> _seen = new(ReferenceEqualityComparer.Instance);
        private int _known;
        private ulong _sequence;

        public void Learn(int count, bool rejects)
        {
            foreach (var entry in log.Skip(_known).Take(count))
            {
                entry.Verdict ??= !rejects;
                _decided = entry.IsRejected ? _decided.Reject(entry.Edit, entry.Dot) : _decided.Apply(entry.Edit, entry.Dot);
                _known++;
            }

            _text = log.Skip(_known).Where(entry => entry.Dot.Source == _source)
                .Aggregate(_decided, static (text, entry) => text.Apply(entry.Edit, entry.Dot));
        }

        public (Document? Document, bool IsReadOnly) Read() => (new Document(Note(_text)), false);

        public UnappliedCause? TryDispatch(DocumentEdit both, bool continues, out Dot dot, out Stamp stamp)
        {
            (dot, stamp) = (new Dot(_source, ++_sequence, 0), new Stamp(_sequence, _source));
            var (edit, own) = (both.Text, dot);
            var deleted = edit.DeletedCount == 0 ? [] : _seen.SelectMany(text => FindDeleted(text, edit, own));
            log.Add(new Entry(edit, dot, [.. deleted.Distinct()]));
            _text = _text.Apply(edit, dot);
            return null;
        }

        public void Refuse(ReplicatedText.Edit edit, UnappliedCause cause) => Assert.Fail("Nothing is refused.");

        public void Run(Command command) => Assert.Fail("There is no undo.");

        public void Select(ReplicatedText text, Selection? selection) => Assert.InRange(selection?.Head ?? 0, 0, Note(text).Length);

        public IReadOnlyList<Caret> FindCarets(ReplicatedText text) => [];

        private static IEnumerable<Rune> FindDeleted(ReplicatedText text, ReplicatedText.Edit edit, Dot dot) =>
            LettersOf(text.ToString()).Except(LettersOf(text.Apply(edit, dot).Value.ToString()));

        private ReplicatedText Note(ReplicatedText text)
        {
            _seen.Add(text);
            return text;
        }
    }
}
