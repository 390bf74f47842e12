using Scuttlegen.Monitoring;
using Scuttlegen.Runtime;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Answers the requests to one subject.</summary>
internal abstract class Endpoint(string name, string subject)
{
    public string Name => name;

    public string Subject => subject;

    public EndpointStatistics Statistics { get; } = new();

    /// <summary>Exceptions of the application's code reach the caller.</summary>
    public abstract ValueTask<BridgeReply> AnswerAsync(string? id, byte[] body);
}

/// <summary>A part of the state. Its version rises whenever its JSON changes.</summary>
internal sealed class ValueEndpoint<TState>(BridgedStore<TState> store, BridgeSubjects subjects, string name, Func<TState, byte[]> write)
    : Endpoint($"get-{name}", subjects.Get + name)
{
    private readonly Lock _gate = new();
    private (object? State, byte[] Json, BridgeReply Reply)? _last;
    private long _changes;

    public string ChangedSubject { get; } = subjects.Changed + name;

    public override ValueTask<BridgeReply> AnswerAsync(string? id, byte[] body) => new(Read());

    /// <summary>Returns the same object as long as the value is unchanged.</summary>
    public BridgeReply Read()
    {
        if (store.Health.Problems is [{ Severity: ProblemSeverity.Unhealthy } problem, ..])
            return BridgeReply.Of(BridgeError.Unavailable, $"The store is unhealthy: {problem.Name}.");
        lock (_gate)
        {
            var state = store.State;
            var value = _last is { } same && ReferenceEquals(same.State, state) ? same.Json : write(state);
            _last = (state, value, _last is { } last && last.Json.AsSpan().SequenceEqual(value) ? last.Reply : Wrap(value));
            return _last.Value.Reply;
        }
    }

    private BridgeReply Wrap(byte[] value) => BridgeReply.Of(json =>
    {
        json.WriteString("peer", store.Peer.ToString());

        // A string of fixed length compares alike in all languages. JavaScript would round so large a number.
        json.WriteString("version", $"{store.Run:D15}-{++_changes:D15}");
        json.WritePropertyName("value");
        json.WriteRawValue(value, skipInputValidation: true);
    });
}
