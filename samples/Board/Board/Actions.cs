using Scuttlegen;
using Scuttlegen.Crdt;

namespace Board;

// Everything that can happen on a board. Peers send one another nothing else. Each update is signed, so an action need not name its author.

/// <summary>Somebody says what to call them. Open to everybody, so that people without a role can ask for one.</summary>
[GossipAction]
public sealed partial record Introduced(string Name) : IOpenAction;

[GossipAction]
public sealed partial record ColumnAdded(Guid Column, string Title, ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record ColumnTitleEdited(Guid Column, ReplicatedText.Edit Edit);

/// <summary>Replaces the whole title. The page no longer writes this action, but stored boards hold it.</summary>
[GossipAction]
public sealed partial record ColumnRenamed(Guid Column, string Title);

[GossipAction]
public sealed partial record ColumnMoved(ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record ColumnRemoved(Guid Column);

[GossipAction]
public sealed partial record ColumnRestored(Guid Column);

[GossipAction]
public sealed partial record CardAdded(Guid Card, Guid Column, string Title, ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record CardTitleEdited(Guid Card, ReplicatedText.Edit Edit);

/// <summary>Replaces the whole title. The page no longer writes this action, but stored boards hold it.</summary>
[GossipAction]
public sealed partial record CardRenamed(Guid Card, string Title);

[GossipAction]
public sealed partial record CardMoved(Guid Card, Guid Column, ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record CardRemoved(Guid Card);

[GossipAction]
public sealed partial record CardRestored(Guid Card);

[GossipAction]
public sealed partial record DescriptionEdited(Guid Card, ReplicatedText.Edit Edit, TextMarks.Edit? Marks = null);

[GossipAction]
public sealed partial record VoteGiven(Guid Card);

[GossipAction]
public sealed partial record VoteWithdrawn(Guid Card, ORSet<PeerId>.Removal Vote);

[GossipAction]
public sealed partial record Assigned(Guid Card, PeerId Person);

[GossipAction]
public sealed partial record Unassigned(Guid Card, ORSet<PeerId>.Removal Person);

/// <summary>Holds only a reference to the picture. Its bytes travel beside the updates.</summary>
[GossipAction]
public sealed partial record PictureAdded(Guid Card, CardPicture Picture);

[GossipAction]
public sealed partial record PictureRemoved(Guid Card, CardPicture Picture);
