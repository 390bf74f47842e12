using Scuttlegen.Sync;

namespace Chat;

/// <summary>Says that a person has the room open. It is signed and encrypted like a message, but never stored.</summary>
[Presence]
public sealed partial record Here(bool IsTyping = false);
