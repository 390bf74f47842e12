using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;

namespace Scuttlegen.Nats.Bridge;

/// <summary>A command that the application offers.</summary>
/// <param name="Request">The type of its requests.</param>
/// <param name="Prepare">Makes the action from the state and a request.</param>
/// <param name="ReadsState">Whether that function may depend on the state.</param>
internal sealed record BridgeCommand<TState>(JsonTypeInfo Request, Func<TState, object, IGossipAction> Prepare, bool ReadsState);

/// <summary>Dispatches one kind of command.</summary>
internal sealed class CommandEndpoint<TState>(
    BridgedStore<TState> store, BridgeSubjects subjects, string name, BridgeCommand<TState> command, ILogger logger)
    : Endpoint($"do-{name}", subjects.Do + name)
{
    private readonly byte[] _name = Encoding.ASCII.GetBytes($"{name} ");
    private string? _lastRefusal;

    /// <summary>Refuses the members that JSON cannot set.</summary>
    /// <exception cref="ArgumentException">There are such members.</exception>
    public void CheckType()
    {
        var members = string.Join(", ", UnsettableMembers.Of(command.Request));
        if (members.Length == 0) return;
        var problem = $"JSON cannot set {members}. Use public properties with set or init, or parameters of a [JsonConstructor]. "
            + "Fields and tuples need IncludeFields. Mark a member that clients never set with [JsonIgnore].";
        throw new ArgumentException($"The command {Subject} would lose data. {problem}");
    }

    public override async ValueTask<BridgeReply> AnswerAsync(string? id, byte[] body)
    {
        if (string.IsNullOrEmpty(id))
            return BridgeReply.Of(BridgeError.Malformed, $"Give the command one header {BridgeRequest.IdHeader}, such as a new UUID.");
        try
        {
            // A repeated command is not parsed again: after an upgrade, that could report an error for a stored command.
            byte[] request = [.. _name, .. body];
            var (isRepeated, isConflict, isTooLarge, refusal) =
                await store.ParseAndDispatchOnceAsync(id, request, () => Parse(body), command.ReadsState).ConfigureAwait(false);
            if (refusal is not null)
                return BridgeReply.Of(isTooLarge ? BridgeError.TooLarge : BridgeError.Refused, refusal.Message, refusal);
            if (isConflict) return BridgeReply.Of(BridgeError.Conflict, "Another request has used this id. Give each command its own.");
            return BridgeReply.Of(json =>
            {
                json.WriteString("peer", store.Peer.ToString());
                json.WriteBoolean("durable", store.IsDurable);
                json.WriteBoolean("repeated", isRepeated);
            });
        }
        catch (JsonException malformed)
        {
            return BridgeReply.Of(BridgeError.Malformed, malformed.Message);
        }
        catch (StoreBusyException busy)
        {
            if (Interlocked.Exchange(ref _lastRefusal, busy.Message) != busy.Message) logger.BridgeFails(subjects.Root, busy.Message);
            return BridgeReply.Of(BridgeError.Unavailable, busy.Message);
        }
        catch (Exception stopped) when (stopped is StoreFaultedException or HistoryHaltedException or ObjectDisposedException)
        {
            return BridgeReply.Of(BridgeError.Unavailable, "The store has stopped. Repeat the command later, with the same id.");
        }
    }

    private Func<TState, IGossipAction> Parse(byte[] body)
    {
        var request = new RequestReader().Read(body, command.Request);
        return state => command.Prepare(state, request);
    }
}
