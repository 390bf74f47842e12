using System.Globalization;

namespace Scuttlegen.Testing;

/// <summary>What happens in a step of a <see cref="Story"/>. The names are those of the methods of the simulated network.</summary>
internal enum StepKind
{
    Dispatch,
    Run,
    Disconnect,
    Connect,
    Crash,
    Start,
    BackUp,
    Restore,
    JumpClock,
    SlowDisk,
    Cut,
    Upgrade,
    Settle,
}

/// <summary>One step of a <see cref="Story"/>.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Peer">The number of the peer to which it happens; -1 if it happens to the whole network.</param>
/// <param name="Milliseconds">A time, for steps that need one.</param>
internal sealed record StoryStep(StepKind Kind, int Peer = -1, long Milliseconds = 0)
{
    /// <summary>
    /// The action to dispatch, or a list of actions to dispatch as one; <see langword="null"/> if it is still to be made from
    /// <see cref="Choices"/>.
    /// </summary>
    public object? Action { get; init; }

    /// <summary>The seed of the action. Different actions have different ones.</summary>
    public int Seed { get; init; }

    /// <summary>The random numbers from which the action is made.</summary>
    public IReadOnlyList<ulong>? Choices { get; init; }

    /// <summary>
    /// Returns the step as it can happen now, with its action; <see langword="null"/> if it would have no effect, for example because the
    /// peer is down.
    /// </summary>
    public StoryStep? Prepare(NetworkRun run)
    {
        if (Peer < 0) return this;

        // Only the authority may cut. If its disk is restored, nothing that it has confirmed since is final, so stories leave that out.
        if (Kind == StepKind.Cut && Peer > 0 && run.Peers[0].Version.HasAuthority) return (this with { Peer = 0 }).Prepare(run);
        var peer = run.Peers[Peer];
        if (Kind == StepKind.Restore) return peer.HasBackup && !peer.IsAuthority ? this : null;
        if (Kind == StepKind.Upgrade) return peer.Version == run.Newest ? null : this;
        if (Kind == StepKind.Start) return peer.IsUp ? null : this;
        if (Kind is StepKind.Disconnect or StepKind.Connect or StepKind.JumpClock or StepKind.SlowDisk or StepKind.BackUp) return this;
        if (!peer.IsUp) return null;
        if (Kind != StepKind.Dispatch || Action is not null) return this;
        var choices = new Choices(Seed, Choices);
        return peer.Process.DrawAction(choices, Peer) is { } action ? this with { Action = action, Choices = choices.Drawn } : null;
    }

    /// <summary>Lets the step happen.</summary>
    /// <returns>
    /// The step; <see langword="null"/> if it had no effect. An action has none if it is refused before it is logged, for example by a
    /// verifier. If a cut is refused, only time may have passed.
    /// </returns>
    public StoryStep? Apply(NetworkRun run)
    {
        var start = run.Now;
        try
        {
            Do(run);
            return this;
        }
        catch (ActionRefusedException refused)
        {
            run.See(Peer, refused);
            return null;
        }
        catch (CutRefusedException)
        {
            run.See("a cut refused");
            return run.Now == start ? null : new StoryStep(StepKind.Run, Milliseconds: (long)(run.Now - start).TotalMilliseconds);
        }
    }

    private void Do(NetworkRun run)
    {
        var time = TimeSpan.FromMilliseconds(Milliseconds);
        switch (Kind)
        {
            case StepKind.Dispatch: run.Dispatch(Peer, Action!); break;
            case StepKind.Run: run.Run(time); break;
            case StepKind.Disconnect: run.Disconnect(Peer); break;
            case StepKind.Connect: run.Connect(Peer); break;
            case StepKind.Crash: run.Crash(Peer); break;
            case StepKind.Start: run.Peers[Peer].Start(); break;
            case StepKind.BackUp: run.Peers[Peer].BackUp(); break;
            case StepKind.Restore: run.Restore(Peer); break;
            case StepKind.JumpClock: run.JumpClock(Peer, time); break;
            case StepKind.SlowDisk: run.SlowDisk(Peer, time); break;
            case StepKind.Cut: run.Cut(Peer, time); break;
            case StepKind.Upgrade: run.Upgrade(Peer); break;
            case StepKind.Settle: run.Settle(); break;
            default: throw new InvalidOperationException($"Unknown step {Kind}.");
        }
    }

    /// <summary>The step as a sentence.</summary>
    public string Tell() => Kind switch
    {
        StepKind.Dispatch => $"peer {Peer} dispatches {ReflectedValue.Print(Action)}",
        StepKind.Run => $"{Time} later",
        StepKind.Disconnect => $"peer {Peer} loses its connections",
        StepKind.Connect => $"peer {Peer} is connected again",
        StepKind.Crash => $"peer {Peer} crashes",
        StepKind.Start => $"peer {Peer} starts again",
        StepKind.BackUp => $"the disk of peer {Peer} is backed up",
        StepKind.Restore => $"peer {Peer} gets the disk of the backup",
        StepKind.JumpClock => $"the clock of peer {Peer} jumps by {Time}",
        StepKind.SlowDisk => $"the disk of peer {Peer} takes {Time} for each write from now on",
        StepKind.Cut => $"peer {Peer} cuts its log" + (Milliseconds == 0 ? "" : $", but leaves the last {Time}"),
        StepKind.Upgrade => $"peer {Peer} is upgraded",
        _ => "all faults end, and the peers exchange what they lack",
    };

    /// <summary>The step as a call of the variable <c>network</c>.</summary>
    /// <param name="version">A version that knows the action.</param>
    public string ToCode(ApplicationVersion version)
    {
        var arguments = new List<string>();
        if (Peer >= 0) arguments.Add(Peer.ToString(CultureInfo.InvariantCulture));
        if (Action is not null) arguments.Add(version.ToCode(Action, Peer));
        if (Milliseconds != 0) arguments.Add(CSharpLiteral.Write(TimeSpan.FromMilliseconds(Milliseconds)));
        return $"network.{Kind}({string.Join(", ", arguments)});";
    }

    private string Time => Milliseconds % 1000 == 0
        ? string.Create(CultureInfo.InvariantCulture, $"{Milliseconds / 1000} s")
        : string.Create(CultureInfo.InvariantCulture, $"{Milliseconds} ms");
}
