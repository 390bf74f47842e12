using Scuttlegen.Crdt;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

/// <summary>Without an authority, Ann revokes Ben offline. Meanwhile Cat types beside what he types.</summary>
public sealed class RevokedTextTests
{
    private const byte Ann = Room.Server;
    private const byte Ben = 2;
    private const byte Cat = 3;
    private const byte Dan = 4;

    private readonly Room _room = new();

    // One millisecond for each reading, so that the order of the updates is that of the calls.
    private readonly TickingClock _clock = new();

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 8)];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Only_the_edits_of_the_revoked_writer_vanish(int seed)
    {
        var random = new Random(seed);
        await using var ann = await LetterStore.OpenAsync(Join(Ann, isOffline: true), Cancel);
        await using var ben = await LetterStore.OpenAsync(Join(Ben), Cancel);
        await using var cat = await LetterStore.OpenAsync(Join(Cat), Cancel);
        ann.Dispatch(new AccessRevoked(Room.Peer(Ben)));
        for (var step = 1; step <= 24; step++)
        {
            var isBen = random.Next(2) == 0;
            Write(isBen ? ben : cat, random, (char)((isBen ? 'a' : 'A') + step));
            await Eventually.Holds(() => ben.History.Count == step && cat.History.Count == step);
        }

        var text = string.Concat(cat.State.Text.ToString().Where(char.IsUpper));
        var lines = cat.State.Lines.Where(char.IsUpper).ToList();
        _room[Ann].Reconnect();
        await Eventually.Holds(() => new[] { ann, ben, cat }.All(static store => store.History.Count == 25));
        Assert.All([ann, ben, cat], Check);
        Assert.Single(new[] { ann, ben, cat }.Select(static store => store.ComputeStateHash()).Distinct());

        // The judge folds by itself. A guard reads the text, and would refuse Cat's signature if the judge hid her letters.
        cat.Dispatch(new LetterSigned(text.Length));
        Assert.All(cat.History.Unapplied(), static refused => Assert.Equal(Room.Peer(Ben), refused.Update.Stamp.Source.Peer));

        await ann.CutAsync(Room.Everything, Cancel);
        await using var dan = await LetterStore.OpenAsync(Join(Dan), Cancel);
        await Eventually.Holds(() => dan.State.IsSigned && dan.State.Access.Equals(cat.State.Access));
        Check(dan);

        void Check(LetterStore store)
        {
            Assert.Equal(text, store.State.Text.ToString());
            Assert.Equal(lines, store.State.Lines);
        }
    }

    [Fact]
    public async Task An_edit_that_arrives_after_a_cut_finds_the_places_in_the_snapshot()
    {
        await using var ann = await LetterStore.OpenAsync(Join(Ann, isOffline: true), Cancel);
        await using var ben = await LetterStore.OpenAsync(Join(Ben), Cancel);
        await using var cat = await LetterStore.OpenAsync(Join(Cat), Cancel);
        ann.Dispatch(new AccessRevoked(Room.Peer(Ben)));
        ben.Dispatch(Append(ben, "Hi. "));
        await Eventually.Holds(() => cat.State.Text.Length > 0);
        _room[Cat].Disconnect();
        _room[Ann].Reconnect();
        await Eventually.Holds(() => ann.History.Count == 2);
        await ann.CutAsync(Room.Everything, Cancel);

        cat.Dispatch(Append(cat, "Cat"));
        _room[Cat].Reconnect();
        await Eventually.Holds(() => ann.State.Text.ToString() == "Cat" && cat.State.Text.ToString() == "Cat");
    }

    [Fact]
    public async Task Stored_updates_of_an_earlier_version_replay_as_before()
    {
        var disk = new InMemoryFeedStorage(Room.Peer(Cat));
        string before;
        await using (var ann = await FirstLetterStore.OpenAsync(Join(Ann, isOffline: true), Cancel))
        await using (var ben = await FirstLetterStore.OpenAsync(Join(Ben), Cancel))
        await using (var cat = await FirstLetterStore.OpenAsync(Join(Cat, disk), Cancel))
        {
            ann.Dispatch(new AccessRevoked(Room.Peer(Ben)));
            ben.Dispatch(Append(ben, "Hi. "));
            await Eventually.Holds(() => cat.State.Text.Length > 0);
            cat.Dispatch(Append(cat, "Cat"));
            _room[Ann].Reconnect();
            await Eventually.Holds(() => cat.History.Count == 3);
            before = $"{cat.ComputeStateHash()}";
        }

        await using var upgraded = await LetterStore.OpenAsync(Join(Cat, disk), Cancel);
        Assert.Equal((3, "", before), (upgraded.History.Count, upgraded.State.Text.ToString(), $"{upgraded.ComputeStateHash()}"));
    }

    [Fact]
    public async Task The_revoked_writer_may_still_run_the_earlier_version()
    {
        await using var ann = await LetterStore.OpenAsync(Join(Ann, isOffline: true), Cancel);
        await using var ben = await FirstLetterStore.OpenAsync(Join(Ben), Cancel);
        await using var cat = await LetterStore.OpenAsync(Join(Cat), Cancel);
        ann.Dispatch(new AccessRevoked(Room.Peer(Ben)));
        ben.Dispatch(Append(ben, "Hi. "));
        await Eventually.Holds(() => cat.State.Text.Length > 0);
        cat.Dispatch(Append(cat, "Cat"));
        _room[Ann].Reconnect();
        await Eventually.Holds(() => ann.History.Count == 3 && cat.History.Count == 3);
        Assert.Equal(("Cat", ann.ComputeStateHash()), (cat.State.Text.ToString(), cat.ComputeStateHash()));
    }

    [Fact]
    public async Task An_own_edit_that_is_refused_is_not_stored()
    {
        await using var ann = await LetterStore.OpenAsync(Join(Ann), Cancel);
        await using var ben = await LetterStore.OpenAsync(Join(Ben), Cancel);
        ann.Dispatch(new AccessRevoked(Room.Peer(Ben)));
        await Eventually.Holds(() => ben.History.Count == 1);
        var before = ben.State;
        Assert.Throws<ActionRefusedException>(() => ben.Dispatch(Append(ben, "Hi")));
        Assert.Throws<ActionRefusedException>(() => ben.Dispatch([Append(ben, "Hi"), new LetterSigned(0)]));
        Assert.Same(before, ben.State);
    }

    [Fact]
    public void A_stranger_leaves_no_place()
    {
        var closed = AccessControl.Initial;
        var sources = new SourceTable();
        var entry = new Runtime.LogEntry(null, 0, 1, 1, 0, sources.GetOrAdd(new Source(Room.Peer(Dan), 1)));
        Assert.Same(closed, AccessControl.KeepPlaces(closed, in entry, new ReplayContext(default, sources), [1], isOfKeepingVersion: true));
    }

    private static LetterTyped Append(Store<Letter> store, string text) =>
        new(store.State.Text.PrepareInsert(store.State.Text.Length, text));

    private static void Write(LetterStore store, Random random, char letter)
    {
        var edit = store.State.Text.PrepareInsert(random.Next(store.State.Text.Length + 1), new string(letter, 1 + random.Next(3)));
        var line = new LineAdded(store.State.Lines.PrepareInsert(random.Next(store.State.Lines.Count + 1), letter));
        IGossipAction[][] forms =
            [[new LetterTyped(edit)], [new LetterKeyed(edit.ShortFor(store.Source))], [line], [line, new LetterTyped(edit)]];
        store.Dispatch(forms[random.Next(forms.Length)]);
    }

    private Func<StoreOptions, StoreOptions> Join(byte number, IFeedStorage? storage = null, bool isOffline = false)
    {
        var join = _room.Join(number, storage, isAuthority: false, isOffline);
        return o => join(o with { TimeProvider = _clock });
    }

    private sealed class TickingClock : TimeProvider
    {
        private readonly DateTimeOffset _start = System.GetUtcNow();
        private long _readings;

        public override DateTimeOffset GetUtcNow() => _start.AddMilliseconds(Interlocked.Increment(ref _readings));
    }
}

[GossipAction]
public sealed partial record LetterTyped(ReplicatedText.Edit Edit);

[GossipAction]
public sealed partial record LetterKeyed(ReplicatedText.ShortEdit Edit);

[GossipAction]
public sealed partial record LineAdded(ReplicatedList<char>.Edit Edit);

[GossipAction]
public sealed partial record LetterSigned(int Length);

public sealed record Letter(AccessControl Access, ReplicatedText Text, ReplicatedList<char> Lines, bool IsSigned = false)
{
#pragma warning disable SCUT4020 // The first version keeps no places.
    [Reducer]
    public static Letter Type(Letter letter, LetterTyped action, ReplayContext context) =>
        letter with { Text = letter.Text.Apply(action.Edit, context) };

    [Reducer]
    public static Letter Key(Letter letter, LetterKeyed action, ReplayContext context) =>
        letter with { Text = letter.Text.Apply(action.Edit, context) };

    [Reducer]
    public static ReplicatedList<char> Add(ReplicatedList<char> lines, LineAdded action, ReplayContext context) =>
        lines.Apply(action.Edit, context);
#pragma warning restore SCUT4020

    [Guard]
    public static bool HasLength(Letter letter, LetterSigned action) => letter.Text.Length == action.Length;

    [Reducer]
    public static Letter Sign(Letter letter, LetterSigned action) => letter with { IsSigned = true };
}

[GossipStore(typeof(Letter), Name = "letter", StateVersion = 1)]
public sealed partial class FirstLetterStore;

[GossipStore(typeof(Letter), Name = "letter", StateVersion = 1, Version = 2, KeepsPlacesSince = 2)]
public sealed partial class LetterStore;
