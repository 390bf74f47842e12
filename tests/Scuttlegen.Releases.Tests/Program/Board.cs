using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

public enum Priority
{
    Low,
    Normal,
    High,
}

[GossipAction("card.added")]
public sealed partial record CardAdded(string Title, Priority Priority = Priority.Normal);

[GossipAction("card.finished")]
public sealed partial record CardFinished(Guid Card);

[GossipAction("tag.added")]
public sealed partial record TagAdded(string Tag);

[GossipAction("tag.removed")]
public sealed partial record TagRemoved(ORSet<string>.Removal Removal);

[GossipAction("notes.edited")]
public sealed partial record NotesEdited(ReplicatedText.Edit Edit);

[GossipAction("votes.cast")]
public sealed partial record VotesCast(int Votes);

[GossipAction("seat.taken")]
public sealed partial record SeatTaken(string Name, PeerId By = default);

[GossipAction("document.changed")]
public sealed partial record DocumentChanged(string Title, string Keyword);

/// <summary>Its reducer throws, so that it changes nothing.</summary>
[GossipAction]
public sealed partial record Failed(string Reason);

[LocalAction]
public sealed record Selected(string Card);

public sealed record Card(Guid Id, string Title, Priority Priority, DateTimeOffset Since, bool IsFinished = false);

public sealed record Selection(string Card);

public sealed record Seat(string Name, PeerId By);

[CrdtState]
public sealed partial record Document(LWWRegister<string> Title, ORSet<string> Keywords, GCounter Changes);

/// <summary>
/// A state with slices, CRDTs, a record that merges, a local slice, and a member that only a reducer of the whole state writes.
/// </summary>
public sealed record Board(
    ImmutableList<Card> Cards,
    ORSet<string> Tags,
    ReplicatedText Notes,
    PNCounter Votes,
    ImmutableList<Seat> Seats,
    Document Document,
    int Finished = 0)
{
#pragma warning disable SCUT2001 // The first state gives the local slice its first value.
    public static Board Initial { get; } = new([], ORSet<string>.Empty, ReplicatedText.Empty, PNCounter.Empty, [], Document.Empty);
#pragma warning restore SCUT2001

    [LocalSlice]
    public Selection? Selection { get; init; }
}

[GossipStore(typeof(Board), Name = "board", OrdersByClock = false)]
public sealed partial class BoardStore;
