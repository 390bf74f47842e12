using System.Collections.Concurrent;
using System.Reflection;
using ReleaseProgram;
using Scuttlegen.Nats;

namespace Scuttlegen.Releases.Tests;

/// <summary>
/// A peer of the board that runs the code of any release, with a chosen <see cref="StoreOptions.MaxClockLead"/>. The peers that
/// releases have left take no such option, so this class opens the store by reflection. A <see cref="Peer"/> is only its transport.
/// </summary>
internal sealed class ReleasedBoardPeer : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _refusals = [], _events = [];
    private readonly Func<Type, Type> _typeOf;
    private readonly dynamic _transport;
    private dynamic? _store;

    /// <param name="release">The release; <see langword="null"/> for this version.</param>
    /// <param name="send">Gets each frame that the peer sends.</param>
    public ReleasedBoardPeer(Release? release, Action<byte[]> send)
    {
        _typeOf = type => release?.Assemblies.TypeOf(type) ?? type;
        Action<byte[]?, byte[]> sendToAll = (_, frame) => send(frame);
        const BindingFlags hidden = BindingFlags.Instance | BindingFlags.NonPublic;
        _transport = Activator.CreateInstance(_typeOf(typeof(Peer)), hidden, null, [sendToAll], null)!;
    }

    /// <summary>The name of the store that a keeper keeps.</summary>
    public string KeptStore { get; init; } = "board";

    /// <summary>The address of a NATS server with an archive, which then is the only transport.</summary>
    public string? Nats { get; init; }

    /// <summary>The method of <see cref="Log"/> that chooses the key.</summary>
    public string Signing { get; init; } = nameof(Log.Unsigned);

    public TimeProvider Clock { get; init; } = TimeProvider.System;

    public dynamic Store => _store!;

    /// <summary>The names of the types of all events.</summary>
    public IReadOnlyList<string> Events => [.. _events];

    public long Updates => _store!.Statistics.Updates;

    /// <summary>The messages of the events <see cref="FrameRefused"/>.</summary>
    public IReadOnlyList<string> Refusals => [.. _refusals];

    /// <summary>The titles of the cards, in the order of the history.</summary>
    public IEnumerable<string> Titles => ((IEnumerable<dynamic>)_store!.State.Cards).Select(static card => (string)card.Title);

    /// <param name="store">A store of the board, or <see cref="StoreKeeper"/>.</param>
    /// <param name="path">The log in SQLite.</param>
    /// <param name="maxClockLead">The option; <see langword="null"/> for its default.</param>
    public async Task OpenAsync(Type store, string path, ulong? maxClockLead = null)
    {
        var options = (dynamic)Activator.CreateInstance(_typeOf(typeof(StoreOptions)))!;
        if (maxClockLead is { } lead) options.GetType().GetProperty(nameof(StoreOptions.MaxClockLead)).SetValue(options, lead);
        options = Call(typeof(Log), nameof(Log.Quick), options);
        options = Call(typeof(Log), Signing, options);
        options.GetType().GetProperty(nameof(StoreOptions.TimeProvider)).SetValue(options, Clock);
        options = Call(typeof(SqliteStoreOptionsExtensions), nameof(SqliteStoreOptionsExtensions.UseSqlite), options, path);
        options = Nats is null
            ? Call(typeof(StoreOptionsExtensions), nameof(StoreOptionsExtensions.UseTransport), options, _transport)
            : Call(typeof(NatsStoreOptionsExtensions), nameof(NatsStoreOptionsExtensions.UseNats), options, Nats, NewArchiveOptions());
        object configure = Returning(options);
        _store = await Call(store, "OpenAsync", store == typeof(StoreKeeper) ? [KeptStore, configure] : [configure]);
        _store.SubscribeToEvents((Action<object>)Note);
    }

    public void Receive(byte[] frame) => _transport.Receive(frame);

    public void Add(string title)
    {
        var constructor = _typeOf(typeof(CardAdded)).GetConstructors().Single();
        _store!.Dispatch((dynamic)constructor.Invoke(WithDefaults(constructor, [title])));
    }

    public async ValueTask DisposeAsync()
    {
        if (_store is not null) await _store.DisposeAsync();
    }

    private static Func<T, T> Returning<T>(T options) => _ => options;

    private static object[] WithDefaults(MethodBase method, object[] arguments) =>
        [.. arguments, .. method.GetParameters().Skip(arguments.Length).Select(static _ => Type.Missing)];

    private object NewArchiveOptions()
    {
        var archive = Activator.CreateInstance(_typeOf(typeof(NatsArchiveOptions)))!;
        archive.GetType().GetProperty(nameof(NatsArchiveOptions.Timeout))!.SetValue(archive, TimeSpan.FromMinutes(1));
        return archive;
    }

    private dynamic Call(Type type, string name, params object[] arguments)
    {
        var method = _typeOf(type).GetMethods().First(method => method.Name == name && Takes(method.GetParameters()));
        return method.Invoke(null, WithDefaults(method, arguments))!;

        bool Takes(ParameterInfo[] parameters) => parameters.Length >= arguments.Length
            && parameters.All(p => p.Position < arguments.Length ? p.ParameterType.IsInstanceOfType(arguments[p.Position]) : p.IsOptional);
    }

    private void Note(object happened)
    {
        _events.Enqueue(happened.GetType().Name);
        if (happened.GetType().Name == nameof(FrameRefused)) _refusals.Enqueue((string)((dynamic)happened).Message);
    }
}
