using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Says once that another instance is ignored for syncing, because it has this peer's key.</summary>
internal sealed class SameKeyNotice(Func<Source, bool> isIgnored, ILogger logger) : Module
{
    private bool _isLogged;

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (_isLogged || !isIgnored(member.Source)) return;
        _isLogged = true;
        logger.SameKeyMet(member.Source);
    }
}
