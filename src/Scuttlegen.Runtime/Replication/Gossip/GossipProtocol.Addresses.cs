using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <content>
/// Greetings. Before one peer asks another for something, each proves to the other that it receives what is sent to its address. For that,
/// each peer sends the other a token, a number that nobody else can guess, and the other shows the token by sending it back
/// (<see cref="Addresses"/>).
/// </content>
internal sealed partial class GossipProtocol
{
    /// <summary>Raised when a peer has answered a greeting of this peer.</summary>
    public event Action<Source>? Greeted;

    private void ReceiveGreeting(GreetingMessage greeting, Arrival arrival)
    {
        var (from, now) = arrival;
        var wasProven = _addresses.IsProven(from);
        var isProven = _addresses.IsProof(from, greeting.Shown);
        var isNewToken = isProven && _addresses.Note(from, greeting.Token);
        if (isProven && !greeting.Asks) Greeted?.Invoke(from);

        // Do not ask the peer to show our token if it showed that token before and shows a different one now. It probably got the different
        // one from a second process that runs under our address. A peer shows only the newest token that it got, so if both processes kept
        // asking, the greetings would never end.
        var hasOtherToken = wasProven && !isProven && greeting.Shown is not null;

        // Answer if the peer asks us to show its token, or has never shown ours. Show the token from this greeting: a token that we
        // remember may be from an earlier session of the peer.
        if (greeting.Asks || !(isProven || wasProven)) _requests.Greet(from, greeting.Token, asks: !isProven && !hasOtherToken);

        // Send the pull or comparison that waited for the peer's token. If it was sent already and the token has changed, send it again,
        // unless an earlier greeting has caused it to be sent (IsRestarted).
        if (isProven && _pull is { } pull && pull.From == from && (pull.WaitsForToken || (isNewToken && !pull.IsRestarted)))
        {
            _overdue = null;
            if (pull.FirstComparedGroup is { } firstGroup) StartComparison(from, firstGroup, now, isRestarted: true);
            else StartPull(from, pull.Scope, now, isRestarted: true);
        }
    }
}
