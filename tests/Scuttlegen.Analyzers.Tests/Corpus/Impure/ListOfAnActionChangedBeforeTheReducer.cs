// SCUT2002: a guard, a verifier and an upcast change the list of their action
[GossipAction] public sealed partial record Picked(List<int> Numbers);

[GossipAction] public sealed partial record Chosen(IList<int> Numbers);

public static class Lottery
{
    [Guard]
    public static bool May(Tally state, Chosen action) => action.Numbers.Remove(0); // here

    [Verifier]
    public static bool IsValid(Chosen action) => action.Numbers.Remove(0); // here

    [Upcast]
    public static Chosen Upcast(Picked old)
    {
        old.Numbers.Reverse(); // here
        return new(old.Numbers);
    }
}
