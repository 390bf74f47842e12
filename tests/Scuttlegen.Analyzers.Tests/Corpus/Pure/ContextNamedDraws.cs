// silent: a named context belongs to the runtime, and its draws are the same everywhere
public static class Reducers
{
    [Reducer]
    public static Tally Apply(Tally state, Bumped action, ReplayContext context)
    {
        var dice = context["dice"];
        int[] eyes = [Roll(dice), Roll(dice["second"])];
        dice.Shuffle<int>(eyes);
        return state with { Id = context["id"].NewGuid(), Value = eyes[0], Seen = dice.Timestamp };
    }

    private static int Roll(ReplayContext context) => context.Next(1, 7);
}
