using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>The values and commands that a store offers to other NATS clients, as JSON.</summary>
/// <typeparam name="TState">The store's state.</typeparam>
public sealed record NatsBridgeOptions<TState>
{
    private readonly JsonSerializerOptions _ofValues, _ofRequests;

    /// <summary>Creates options without values and commands.</summary>
    /// <param name="subject">
    /// The beginning of all subjects, such as <c>stock.north</c>. Its first token is the name of the service. Give each peer its own
    /// subject, because a peer knows only the ids of its own commands.
    /// </param>
    /// <param name="json">Has the types of all values and requests. Requests with missing, unknown or repeated members are refused.</param>
    /// <exception cref="ArgumentException">The subject is invalid.</exception>
    public NatsBridgeOptions(string subject, JsonSerializerContext json)
    {
        ArgumentNullException.ThrowIfNull(json);
        Subject = BridgeSubjects.Check(subject);
        _ofValues = json.Options;
        _ofRequests = new JsonSerializerOptions(json.Options)
        {
            AllowDuplicateProperties = false,
            AllowOutOfOrderMetadataProperties = true,
            RespectNullableAnnotations = true,
            RespectRequiredConstructorParameters = true,
            UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        };

        // The application's own converters come first.
        _ofRequests.Converters.Add(new UtcDateTimeConverter());
        _ofRequests.MakeReadOnly();
    }

    /// <summary>The least time for which a repeated command is recognized by its id. Default: one hour.</summary>
    public TimeSpan DuplicateWindow { get; init; } = TimeSpan.FromHours(1);

    /// <summary>The largest request, in bytes. Default: 64 KiB.</summary>
    public int MaxRequestBytes { get; init; } = 64 * 1024;

    /// <summary>
    /// The subjects below which the bridge replies. It drops other requests, because a reply would be sent with this peer's permissions.
    /// Default: <c>_INBOX</c>.
    /// </summary>
    public ImmutableArray<string> InboxPrefixes { get; init; } = ["_INBOX"];

    /// <summary>Whether an encrypted room may have this bridge, which sends plain text. Default <see langword="false"/>.</summary>
    public bool AllowsPlainText { get; init; }

    internal string Subject { get; }

    internal ImmutableDictionary<string, Func<TState, byte[]>> Values { get; private init; } = [];

    internal ImmutableDictionary<string, BridgeCommand<TState>> Commands { get; private init; } = [];

    /// <summary>Offers a part of the state at <c>SUBJECT.get.NAME</c>, and publishes it at <c>SUBJECT.changed.NAME</c>.</summary>
    /// <param name="name">The last token of the subjects.</param>
    /// <param name="select">Returns the value. It runs after changes of the state, so keep it cheap.</param>
    /// <exception cref="ArgumentException">The name is invalid or taken, or the JSON context lacks the type.</exception>
    public NatsBridgeOptions<TState> WithValue<TValue>(string name, Func<TState, TValue> select)
    {
        ArgumentNullException.ThrowIfNull(select);
        var json = FindType<TValue>(_ofValues);
        return this with { Values = Add(Values, name, state => Write(select(state))) };

        byte[] Write(TValue value)
        {
            using var scope = new CrdtJsonScope(CrdtJsonForm.Value);
            return JsonSerializer.SerializeToUtf8Bytes(value, json);
        }
    }

    /// <summary>Dispatches the actions that are sent to <c>SUBJECT.do.NAME</c>.</summary>
    /// <param name="name">The last token of the subject.</param>
    /// <inheritdoc cref="WithValue" path="/exception"/>
    public NatsBridgeOptions<TState> WithCommand<TAction>(string name)
        where TAction : IGossipAction => AddCommand<TAction>(name, static (_, action) => action, readsState: false);

    /// <summary>Dispatches an action for each request to <c>SUBJECT.do.NAME</c>.</summary>
    /// <param name="name">The last token of the subject.</param>
    /// <param name="prepare">
    /// Makes the action from the current state and the request, for example with an observation of a set.
    /// It runs under the store's lock, and must not call the store.
    /// </param>
    /// <inheritdoc cref="WithValue" path="/exception"/>
    public NatsBridgeOptions<TState> WithCommand<TRequest>(string name, Func<TState, TRequest, IGossipAction> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return AddCommand(name, prepare, readsState: true);
    }

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(DuplicateWindow, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(DuplicateWindow, TimeSpan.FromDays(365));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxRequestBytes);
        if (InboxPrefixes.IsDefaultOrEmpty) throw new ArgumentException("Name at least one inbox prefix.", nameof(InboxPrefixes));
        foreach (var prefix in InboxPrefixes) BridgeSubjects.Check(prefix, nameof(InboxPrefixes));
        if (Values.IsEmpty && Commands.IsEmpty)
            throw new ArgumentException($"The bridge offers nothing. Use the results of {nameof(WithValue)} and {nameof(WithCommand)}.");
    }

    private NatsBridgeOptions<TState> AddCommand<TRequest>(string name, Func<TState, TRequest, IGossipAction> prepare, bool readsState)
    {
        var json = FindType<TRequest>(_ofRequests);
        var command = new BridgeCommand<TState>(json, (state, request) => prepare(state, (TRequest)request), readsState);
        return this with { Commands = Add(Commands, name, command) };
    }

    private static ImmutableDictionary<string, T> Add<T>(ImmutableDictionary<string, T> all, string name, T item) =>
        BridgeSubjects.Check(name).Contains('.', StringComparison.Ordinal) || all.ContainsKey(name)
            ? throw new ArgumentException($"The name '{name}' contains a dot, or is used twice.", nameof(name))
            : all.Add(name, item);

    private static JsonTypeInfo<T> FindType<T>(JsonSerializerOptions options) => options.TryGetTypeInfo<T>(out var found)
        ? found
        : throw new ArgumentException($"The bridge's JSON context lacks the type {typeof(T)}. Add a [JsonSerializable] for it.");
}
