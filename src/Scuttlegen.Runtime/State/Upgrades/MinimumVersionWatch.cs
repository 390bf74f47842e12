using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Upgrades;

/// <summary>
/// Notices that an owner requires a later version of the application than this peer runs. The state alone does not show that: the reducers
/// of this peer never raise <see cref="AccessControl.MinimumVersion"/> above the versions that they know, and those of version 1 do not
/// know <see cref="MinimumVersionRaised"/> at all. So this class reads such updates itself, and checks that their authors were owners.
/// </summary>
/// <param name="table">Knows this peer's version, and the owners in a state.</param>
/// <param name="output">Receives the event.</param>
internal sealed class MinimumVersionWatch<TState>(ReplayTable<TState> table, TurnOutput output)
{
    // Any writer can send such updates, so their number is limited.
    private const int MaxClaims = 256;

    private static readonly string Kind = KindOf<MinimumVersionRaised>();

    // The updates that ask for a later version, and whose authors are not known to be owners.
    private readonly List<Claim> _claims = [];

    /// <summary>The last event that was raised; <see langword="null"/> if this version is recent enough.</summary>
    public UpgradeNeeded? Needed { get; private set; }

    /// <summary>
    /// Whether the log holds an update that this class has to see again at the next opening. A saved state would hide that update.
    /// </summary>
    public bool HasSeenUpdates { get; private set; }

    private int Required => Needed?.MinimumVersion ?? table.ApplicationVersion;

    /// <summary>Looks at an update that a later version of the application wrote.</summary>
    public void Note(string kind, ReadOnlySpan<byte> payload, Stamp stamp, int writerVersion)
    {
        for (var actions = new EncodedActions(kind, payload); actions.MoveNext();)
        {
            if (actions.Kind != Kind || _claims.Count == MaxClaims) continue;

            // An owner cannot require a later version than its own.
            var version = Math.Min(ReadVersion(actions.Payload), writerVersion);
            if (version <= Required) continue;
            _claims.Add(new Claim(stamp, version, WasRefused: false));
            HasSeenUpdates = true;
        }
    }

    /// <summary>Raises the event if the required version has risen. The history must hold all updates that were noted.</summary>
    public void Check(Timeline<TState> timeline)
    {
        var version = Math.Max(Required, table.MinimumVersionIn(timeline.State));
        for (var i = _claims.Count - 1; i >= 0; i--)
        {
            // The update that made the author an owner may arrive later than the claim. So judge a refused claim once more, when its author
            // has become an owner.
            var claim = _claims[i];
            var author = claim.Stamp.Source.Peer;
            if (claim.WasRefused && !table.IsOwnerIn(timeline.State, author)) continue;
            var isOwner = table.IsOwnerIn(StateAt(timeline.GetHistory(), claim.Stamp), author);
            if (isOwner) version = Math.Max(version, claim.Version);
            if (isOwner || claim.WasRefused) _claims.RemoveAt(i);
            else _claims[i] = claim with { WasRefused = true };
        }

        if (version == Required) return;
        Needed = new UpgradeNeeded($"An owner of the store requires version {version}, and this is version {table.ApplicationVersion}.")
        {
            MinimumVersion = version,
        };
        output.Raise(Needed);
    }

    /// <summary>The state before the logical time of an update. An update from before the cut follows the snapshot.</summary>
    private static TState StateAt(History<TState> history, Stamp stamp) =>
        history.Confirmed is not null ? history.CountUpTo(stamp) is var count and > 0 ? history.StateAfter(count - 1) : history.State
        : stamp.Time <= (history.Cut?.Record.Time ?? 0) ? history.InitialState
        : history.StateAt(new Stamp(stamp.Time, default));

    /// <summary>The version in the action; 0 if the action is malformed, so that no peer applies it.</summary>
    private static int ReadVersion(ReadOnlySpan<byte> payload)
    {
        var reader = new CborReader(payload);
        try
        {
            return ActionCodec.Read<MinimumVersionRaised>(ref reader).Version;
        }
        catch (WireFormatException)
        {
            return 0;
        }
    }

    private static string KindOf<TAction>()
        where TAction : IGossipAction<TAction> => TAction.Kind;

    private readonly record struct Claim(Stamp Stamp, int Version, bool WasRefused);
}
