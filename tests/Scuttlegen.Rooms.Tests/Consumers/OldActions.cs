namespace Scuttlegen.Rooms.Tests.Consumers;

[GossipAction("jotted")]
public readonly partial record struct Jotted(char Letter);

[GossipAction("noted")]
public sealed partial record Noted(string Text);

public static class OldActions
{
    [Upcast]
    public static Noted ToNoted(Jotted old) => new($"{old.Letter}");

    [Upcast]
    public static Found ToFound(Noted old) => new(old.Text);
}
