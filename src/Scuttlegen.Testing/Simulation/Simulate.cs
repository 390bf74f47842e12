using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>
/// Tries an application in simulated networks that lose, delay and reorder messages, while peers crash, lose their connections, get old
/// disks and have wrong clocks. Everything happens in memory and in virtual time, so a thousand networks take a few seconds.
/// </summary>
/// <remarks>The methods throw if the application fails, so they work with every test framework.</remarks>
public static class Simulate
{
#pragma warning disable RS0026, RS0027 // The numbers of type arguments keep the overloads apart.
    /// <summary>Checks that all peers of a store reach the same state, whatever happens.</summary>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <param name="seeds">The number of networks. Each has its own seed.</param>
    /// <param name="actions">
    /// Makes the next action of a peer, or returns <see langword="null"/> if there is nothing to do. An array of actions is dispatched as
    /// one update. Take everything that is random from the argument. Leave the function out to get all actions of the store, one at a time,
    /// with small random values and with values from the state.
    /// </param>
    /// <param name="options">The sizes of the networks, and how they are run.</param>
    /// <returns>What has happened, for example how many actions a guard refused.</returns>
    /// <exception cref="SimulationException">
    /// The application has failed. The message holds the shortest story that was found, and the code of a test that repeats it.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// <typeparamref name="TStore"/> is not a store. Or <paramref name="actions"/> is left out, but an action of the store has members that
    /// cannot be made up.
    /// </exception>
    public static SimulationResult Store<TStore>(
        int seeds = 100, Func<Random, object?>? actions = null, SimulationOptions? options = null)
        where TStore : class
    {
        var run = typeof(Simulate).GetMethod(nameof(StoreOf), BindingFlags.Static | BindingFlags.NonPublic)!
            .MakeGenericMethod(typeof(TStore), StateTypeOf<TStore>());
        return (SimulationResult)run.Invoke(null, BindingFlags.DoNotWrapExceptions, null, [seeds, actions, options], null)!;
    }

    /// <summary>
    /// Checks that all peers of a store reach the same state, whatever happens, and that an invariant holds for every state that a peer
    /// shows.
    /// </summary>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <typeparam name="TState">Its root state.</typeparam>
    /// <param name="invariant">
    /// Whether a state is as it should be. It is called with every state that any peer shows. If it throws, as assertions do, the invariant
    /// does not hold either. Leave it out to check only that states are equal.
    /// </param>
    /// <param name="actions">
    /// Makes the next action of a peer from the state that this peer shows, or returns <see langword="null"/> if there is nothing to do. An
    /// array of actions is dispatched as one update. Take everything that is random from the first argument. Leave the function out to get
    /// all actions of the store, one at a time, with small random values and with values from the state.
    /// </param>
    /// <param name="seeds">The number of networks. Each has its own seed.</param>
    /// <param name="options">The sizes of the networks, and how they are run.</param>
    /// <param name="invariantCode">Leave it out: the compiler passes the invariant as you wrote it.</param>
    /// <returns>What has happened, for example how many actions a guard refused.</returns>
    /// <exception cref="SimulationException">
    /// The application has failed. The message holds the shortest story that was found, and the code of a test that repeats it.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// <paramref name="actions"/> is left out, but an action of the store has members that cannot be made up.
    /// </exception>
    public static SimulationResult Store<TStore, TState>(
        Func<TState, bool>? invariant = null,
        Func<Random, TState, object?>? actions = null,
        int seeds = 100,
        SimulationOptions? options = null,
        [CallerArgumentExpression(nameof(invariant))] string invariantCode = "")
        where TStore : Store<TState>, ITableSource<TState>
    {
        var version = ApplicationVersion<TState>.Of<TStore>(
            Invariant<TState>.From(invariant, invariantCode), ForAllPeers<TStore, TState>(actions));
        return new Simulation(version, null, options ?? new SimulationOptions()).Run(seeds);
    }

    /// <summary>Checks a store whose peers have different parts, such as a server and its clients.</summary>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <typeparam name="TState">Its root state.</typeparam>
    /// <param name="actions">
    /// Makes the next action of a peer from the state that it shows and from its number. Peer 0 is the owner, and the authority if the
    /// store has one. Return <see langword="null"/> if there is nothing to do, and an array to dispatch several actions as one update.
    /// </param>
    /// <param name="invariant">Whether a state is as it should be. It is called with every state that any peer shows.</param>
    /// <param name="transition">
    /// Whether a state may follow an earlier one, for example "a closed inspection never changes". It is called with the consecutive states
    /// of each peer: with its confirmed states if the store has an authority. Several updates may lie between them.
    /// </param>
    /// <param name="seeds">The number of networks. Each has its own seed.</param>
    /// <param name="options">The sizes of the networks, and how they are run.</param>
    /// <param name="invariantCode">Leave it out: the compiler passes the invariant as you wrote it.</param>
    /// <param name="transitionCode">Leave it out: the compiler passes the function as you wrote it.</param>
    /// <returns>What has happened, for example how many actions a guard refused.</returns>
    /// <exception cref="SimulationException">
    /// The application has failed. The message holds the shortest story that was found, and the code of a test that repeats it.
    /// </exception>
    [OverloadResolutionPriority(-1)]
    public static SimulationResult Store<TStore, TState>(
        Func<Random, TState, int, object?> actions,
        Func<TState, bool>? invariant = null,
        Func<TState, TState, bool>? transition = null,
        int seeds = 100,
        SimulationOptions? options = null,
        [CallerArgumentExpression(nameof(invariant))] string invariantCode = "",
        [CallerArgumentExpression(nameof(transition))] string transitionCode = "")
        where TStore : Store<TState>, ITableSource<TState>
    {
        ArgumentNullException.ThrowIfNull(actions);
        var version = ApplicationVersion<TState>.Of<TStore>(
            Invariant<TState>.From(invariant, invariantCode),
            (random, replica, peer) => actions(random, replica.State, peer),
            transition: Invariant<TState>.From(transition, transitionCode));
        return new Simulation(version, null, options ?? new SimulationOptions()).Run(seeds);
    }

    /// <summary>Checks a condition for the consecutive states of each peer, with all actions of the store and random values.</summary>
    /// <inheritdoc
    ///   cref="Store{TStore, TState}(Func{Random, TState, int, object}, Func{TState, bool}, Func{TState, TState, bool}, int,
    ///   SimulationOptions, string, string)"
    ///   path="/*[not(self::summary) and not(@name='actions')]"/>
    /// <exception cref="ArgumentException">An action of the store has members that cannot be made up.</exception>
    [OverloadResolutionPriority(-1)]
    public static SimulationResult Store<TStore, TState>(
        Func<TState, TState, bool> transition,
        Func<TState, bool>? invariant = null,
        int seeds = 100,
        SimulationOptions? options = null,
        [CallerArgumentExpression(nameof(invariant))] string invariantCode = "",
        [CallerArgumentExpression(nameof(transition))] string transitionCode = "")
        where TStore : Store<TState>, ITableSource<TState>
    {
        var version = ApplicationVersion<TState>.Of<TStore>(
            Invariant<TState>.From(invariant, invariantCode),
            RandomActions<TState>.Of<TStore>(),
            transition: Invariant<TState>.From(transition, transitionCode));
        return new Simulation(version, old: null, options ?? new SimulationOptions()).Run(seeds);
    }

#pragma warning restore RS0026, RS0027

    /// <summary>
    /// Checks what an upgrade does to data that exists already. In each network some peers begin with the old version of the application.
    /// All of them are upgraded sooner or later, and exchange updates with the others before and after.
    /// </summary>
    /// <remarks>
    /// Both stores must have the same <see cref="GossipStoreAttribute.Name"/>. The actions can be the same types.
    /// </remarks>
    /// <typeparam name="TOldStore">The store of the old version.</typeparam>
    /// <typeparam name="TOldState">Its root state.</typeparam>
    /// <typeparam name="TStore">The store of the new version.</typeparam>
    /// <typeparam name="TState">Its root state.</typeparam>
    /// <param name="keeps">
    /// Whether the state that the new version computes keeps what matters of the old version's state. Both are computed from the updates
    /// that peers of the old version have written. Leave it out if nothing may change: then all properties that both states have must be
    /// equal. A property that has another name in the same place counts as renamed.
    /// <see cref="SimulationResult.NotCompared"/> lists the others.
    /// </param>
    /// <param name="invariant">Whether a state of the new version is as it should be, as in <c>Simulate.Store</c>.</param>
    /// <param name="oldActions">Makes the actions of the old version, as in <c>Simulate.Store</c>.</param>
    /// <param name="actions">Makes the actions of the new version, as in <c>Simulate.Store</c>.</param>
    /// <param name="seeds">The number of networks. Each has its own seed.</param>
    /// <param name="options">The sizes of the networks, and how they are run.</param>
    /// <param name="keepsCode">Leave it out: the compiler passes the function as you wrote it.</param>
    /// <param name="invariantCode">Leave it out: the compiler passes the invariant as you wrote it.</param>
    /// <returns>What has happened, for example how many actions a guard refused.</returns>
    /// <exception cref="SimulationException">
    /// The application has failed. The message holds the shortest story that was found, and the code of a test that repeats it.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// The stores have different names. Or a function that makes actions is left out, but an action has members that cannot be made up.
    /// </exception>
    public static SimulationResult Upgrade<TOldStore, TOldState, TStore, TState>(
        Func<TOldState, TState, bool>? keeps = null,
        Func<TState, bool>? invariant = null,
        Func<Random, TOldState, object?>? oldActions = null,
        Func<Random, TState, object?>? actions = null,
        int seeds = 100,
        SimulationOptions? options = null,
        [CallerArgumentExpression(nameof(keeps))] string keepsCode = "",
        [CallerArgumentExpression(nameof(invariant))] string invariantCode = "")
        where TOldStore : Store<TOldState>, ITableSource<TOldState>
        where TStore : Store<TState>, ITableSource<TState>
    {
        var skipped = new ConcurrentDictionary<string, bool>(StringComparer.Ordinal);
        if (keeps is not null) skipped[$"all but this: {keepsCode}"] = true;
        var old = ApplicationVersion<TOldState>.Of<TOldStore>(
            actions: ForAllPeers<TOldStore, TOldState>(oldActions),
            upgrade: UpgradeRule<TOldState>.From(keeps, keepsCode, member => skipped.TryAdd(member, true)));
        var newest = ApplicationVersion<TState>.Of<TStore>(
            Invariant<TState>.From(invariant, invariantCode), ForAllPeers<TStore, TState>(actions));
        return new Simulation(newest, old, options ?? new SimulationOptions()).Run(seeds).WithNotCompared(skipped.Keys);
    }

    /// <summary>Checks that this build computes the same states from a real log as the build that recorded them.</summary>
    /// <remarks>
    /// The first run writes hashes of the states to <c>LOG.replay.json</c>, and fails because it has compared nothing. Commit that file.
    /// To accept an intended change, delete it and run the test again. Members that were added since the recording are ignored.
    /// </remarks>
    /// <typeparam name="TStore">The store.</typeparam>
    /// <param name="log">A SQLite log, relative to the test's source file or project. Only a temporary copy of it is opened.</param>
    /// <param name="configure">
    /// Sets the log's room, genesis and room keys, if it has any. Storage, transport and signer are ignored.
    /// </param>
    /// <param name="name">The name that <c>UseSqlite</c> was given, if several stores share the file.</param>
    /// <param name="testFile">Leave it out: the compiler passes the path of your source file.</param>
    /// <exception cref="SimulationException">A state differs. The message has the members, and the first range of updates.</exception>
    /// <exception cref="FileNotFoundException">The log is missing.</exception>
    /// <exception cref="InvalidOperationException">
    /// Nothing was compared. For example, there was no recording, or the log is empty, unreadable or not the recorded one.
    /// </exception>
    /// <exception cref="ArgumentException"><typeparamref name="TStore"/> is not a store.</exception>
    public static void Replay<TStore>(
        string log, Func<StoreOptions, StoreOptions>? configure = null, string? name = null, [CallerFilePath] string testFile = "")
        where TStore : class
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(log);
        var options = configure?.Invoke(new StoreOptions()) ?? new StoreOptions();
        var isBuildServer = ReplayTest.IsBuildServer(Environment.GetEnvironmentVariable);
        new ReplayTest(LogLocation.Find(log, name, testFile), options, mayRecord: !isBuildServer).Run<TStore>();
    }

    internal static Type StateTypeOf<TStore>()
    {
        var source = typeof(TStore).GetInterfaces()
            .FirstOrDefault(static type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ITableSource<>))
            ?? throw new ArgumentException($"{Text.NameOf(typeof(TStore))} is not a store. Mark it with [GossipStore].");
        return source.GenericTypeArguments[0];
    }

    private static Func<Choices, SteppedReplica<TState>, int, object?> ForAllPeers<TStore, TState>(Func<Random, TState, object?>? actions)
        where TStore : Store<TState>, ITableSource<TState> =>
        actions is null ? RandomActions<TState>.Of<TStore>() : (random, replica, _) => actions(random, replica.State);

    private static SimulationResult StoreOf<TStore, TState>(int seeds, Func<Random, object?>? actions, SimulationOptions? options)
        where TStore : Store<TState>, ITableSource<TState> =>
        Store<TStore, TState>(actions: actions is null ? null : (random, _) => actions(random), seeds: seeds, options: options);
}
