using Scuttlegen;
using Scuttlegen.Attachments;

namespace Chat;

/// <summary>Says something. The author of the update is the author of the message.</summary>
[GossipAction]
public sealed partial record Said(string Text);

/// <summary>Shows a picture. It is a message, whose text describes the picture.</summary>
/// <param name="Picture">Only a reference. The bytes travel beside the updates, encrypted with the same key.</param>
/// <param name="Text">At first the name of the file.</param>
[GossipAction]
public sealed partial record Shown(Attachment Picture, string Text);

/// <summary>Replaces the text of one of the author's own messages.</summary>
/// <param name="Message">The stamp of the update that said it.</param>
/// <param name="Text">The new text.</param>
[GossipAction]
public sealed partial record Edited(Stamp Message, string Text);

/// <summary>Deletes one of the author's own messages.</summary>
/// <param name="Message">The stamp of the update that said it.</param>
[GossipAction]
public sealed partial record Deleted(Stamp Message);

/// <summary>Undoes an edit or a deletion. The message keeps its place and its time.</summary>
/// <param name="Message">The stamp of the update that said it.</param>
/// <param name="Earlier">The message as it was.</param>
[GossipAction]
public sealed partial record Restored(Stamp Message, Message Earlier);

/// <summary>Gives the author a name.</summary>
[GossipAction]
public sealed partial record Introduced(string Name);

/// <summary>Gives the room a name. It belongs to nobody, so the last one counts.</summary>
[GossipAction]
public sealed partial record RoomNamed(string Name);
