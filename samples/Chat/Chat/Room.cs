using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Attachments;

namespace Chat;

/// <summary>What the members of a room see.</summary>
/// <param name="Name">The name of the room; empty before somebody gives it one.</param>
/// <param name="Names">The name that each person chose.</param>
/// <param name="Messages">
/// The messages by their stamps, and so in the order that all peers agree on. A stamp also tells who wrote the message.
/// </param>
public sealed record Room(string Name, ImmutableSortedDictionary<PeerId, string> Names, ImmutableSortedDictionary<Stamp, Message> Messages)
{
    public static Room Initial { get; } =
        new("", ImmutableSortedDictionary<PeerId, string>.Empty, ImmutableSortedDictionary<Stamp, Message>.Empty);

    /// <summary>The messages that some of these updates have said or changed.</summary>
    public static IReadOnlySet<Stamp> MessagesIn(IEnumerable<Update> updates) => updates.Select(update => update.Action switch
    {
        Edited edited => edited.Message,
        Restored restored => restored.Message,
        _ => update.Stamp,
    }).ToHashSet();

    /// <returns>The stamp of the newest message of a person; <see langword="null"/> if there is none.</returns>
    public Stamp? LastMessageOf(PeerId person)
    {
        foreach (var stamp in Messages.Keys.Reverse())
        {
            if (stamp.Source.Peer == person) return stamp;
        }

        return null;
    }

    /// <summary>
    /// The name of a person, to be shown to others. If several people chose the same name, the beginnings of their public keys tell them
    /// apart.
    /// </summary>
    public string NameOf(PeerId person)
    {
        if (!Names.TryGetValue(person, out var name)) return $"Somebody {person:S}";
        return Names.Values.Count(other => other == name) == 1 ? name : $"{name} {person:S}";
    }
}

/// <param name="Text">Plain text.</param>
/// <param name="SaidAt">The time by the author's clock.</param>
/// <param name="IsEdited">Whether the author has changed the text.</param>
/// <param name="Picture">The picture that the text describes, if there is one.</param>
public sealed record Message(string Text, DateTimeOffset SaidAt, bool IsEdited = false, Attachment? Picture = null);

/// <summary>A room that all its members see alike.</summary>
[GossipStore(typeof(Room), Name = "chat", OrdersByClock = true)]
public sealed partial class ChatStore;
