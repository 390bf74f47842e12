using System.Runtime.CompilerServices;

namespace Scuttlegen.Simulation;

/// <summary>
/// Lets a simulated peer log an action whose reducer throws. A store refuses to write such an update, but stored logs hold them, and all
/// peers must replay them alike.
/// </summary>
internal static class CarelessAuthors<TState>
{
    public static void Allow(Replica<TState> replica) => SetRefusesFailures(ActionsOf(replica), false);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_actions")]
    private static extern ref readonly OwnActions<TState> ActionsOf(Replica<TState> replica);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_RefusesFailures")]
    private static extern void SetRefusesFailures(OwnActions<TState> actions, bool value);
}
