using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Benchmarks.Accidents;

public enum ScribbleEffect
{
    Counted,
    Kept,
    Rejected,
    Slow,
    Endless,
}

[GossipAction]
public sealed partial record Scribbled(string Text, ScribbleEffect Effect);

public sealed record Desk(AccessControl Access, ImmutableList<string> Texts, long Count)
{
    public static Desk Initial { get; } = new(AccessControl.Initial, [], 0);
}

[GossipStore(typeof(Desk), StateVersion = 1, HasAuthority = true)]
public sealed partial class DeskStore
{
    /// <summary>Lets only the host suffer, as if an earlier update had changed its state. The devices share its processors.</summary>
    internal static bool IsHost { get; set; }

    [Guard]
    public static bool IsAllowed(Desk desk, Scribbled action) => !IsHost || action.Effect != ScribbleEffect.Rejected;

    [Reducer]
    public static Desk Scribble(Desk desk, Scribbled action) => action.Effect switch
    {
        ScribbleEffect.Kept => desk with { Texts = desk.Texts.Add(action.Text) },
        ScribbleEffect.Slow when IsHost => Spin(5_000_000_000) == 0 ? Desk.Initial : desk,
        ScribbleEffect.Endless when IsHost => desk with { Count = Descend(1) },
        _ => desk with { Count = desk.Count + 1 },
    };

    private static long Spin(long steps)
    {
        var odd = 1L;
        while (steps-- > 0) odd = unchecked(odd * 31);
        return odd;
    }

    private static long Descend(long depth)
    {
        RuntimeHelpers.EnsureSufficientExecutionStack();
        return depth == 0 ? 0 : Descend(depth + 1) + 1;
    }
}
