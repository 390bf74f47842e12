using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Reports peers whose reducers, guards or verifiers (their rules) differ from this peer's.</summary>
/// <param name="context">The peer.</param>
/// <param name="ownRules">The hash of the code that this peer's rules reach; <see langword="null"/> if it is not known.</param>
/// <param name="stateVersion">The version of this peer's state.</param>
internal sealed class PeerRulesWatch(ModuleContext context, ulong? ownRules, int stateVersion) : Module
{
    // When this many reports are remembered, all are forgotten. After that, a report may be repeated.
    private const int MaxReported = 4096;

    private readonly HashSet<(PeerId Peer, ulong Rules, ApplicationBuild? Build)> _reported = [];

    private ulong? OwnRules => context.IsCodeReloaded ? null : ownRules;

    public PeerInfo Describe(Member member) => new(member.Source, member.Name)
    {
        Build = member.Build,
        Rules = Compare(member.Rules),
        KeepsHistory = member.KeepsHistory,
    };

    public override HeartbeatMessage AddTo(HeartbeatMessage heartbeat) =>
        heartbeat with { Rules = OwnRules, Build = context.Options.Build, StateVersion = (uint)stateVersion };

    /// <summary>Notes the member's rules and build. If the rules differ, raises an event, once for each peer, rules and build.</summary>
    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        member.StateVersion = heartbeat.StateVersion;
        var isSame = member.Rules == heartbeat.Rules && member.Build == heartbeat.Build;
        (member.Rules, member.Build) = (heartbeat.Rules, heartbeat.Build);
        if (isSame || Compare(member.Rules) != PeerRules.Different) return;
        if (_reported.Count >= MaxReported) _reported.Clear();
        if (_reported.Add((member.Source.Peer, member.Rules!.Value, member.Build)))
            context.Raise(new PeerRulesDiffer(member.Source, member.Name, member.Build));
    }

    private PeerRules Compare(ulong? rules) =>
        rules is null || OwnRules is null ? PeerRules.Unknown
        : rules == OwnRules ? PeerRules.Equal
        : PeerRules.Different;
}
