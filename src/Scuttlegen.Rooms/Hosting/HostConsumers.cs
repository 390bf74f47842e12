using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Checks the application's effects at the start, and makes its effects and projections the consumers of each room.</summary>
internal sealed class HostConsumers<TState>
{
    private static readonly TimeSpan LongestProjectionPause = TimeSpan.FromMinutes(1);

    private readonly RoomSettings<TState> _settings;
    private readonly RoomScopes _scopes;
    private readonly Func<PeerId, Task<string?>> _findUser;
    private readonly ILogger _logger;
    private readonly ImmutableArray<EffectRoute> _routes;

    // One for each projection, so that a database that hangs holds up no other.
    private readonly List<SemaphoreSlim> _turns;

    public HostConsumers(RoomSettings<TState> settings, RoomScopes scopes, Func<PeerId, Task<string?>> findUser, ILogger logger)
    {
        _settings = settings;
        _scopes = scopes;
        _findUser = findUser;
        _logger = logger;
        _turns = settings.Projections.ConvertAll(_ => new SemaphoreSlim(settings.Options.MaxProjectionWrites));
        var table = settings.CreateTable();
        _routes = EffectRoute.Plan(table, settings.Effects.Select(static effect => (effect.Name, effect.Action)));
        var mirrored = table.ActionTypes.Where(static type => type.Name == typeof(Tables.RowsMirrored<,>).Name);
        foreach (var unfilled in mirrored.Except(settings.Duties.Mirrors.Select(static mirror => mirror.Action)))
            logger.Mistake($"The table of '{unfilled.GenericTypeArguments[1].Name}' is [Mirrored], but nothing fills it. Call Mirror.");
        foreach (var route in _routes)
        {
            foreach (var (old, other) in route.LeftToOthers) logger.OldActionLeftOut(route.Name, old.Name, other);
            if (!route.IsEmpty) continue;
            Mistakes.Add($"The effect '{route.Name}' never runs: the store '{table.StoreName}' has no replicated action of the type "
                + $"'{route.Action.Name}'. Name a [GossipAction] that it reduces, or an interface of such actions.");
            logger.Mistake(Mistakes[^1]);
        }
    }

    /// <summary>What is wrong with the registered consumers. The host runs all the same, and its health check is degraded.</summary>
    public List<string> Mistakes { get; } = [];

    public IEnumerable<Consumer> CreateEffects(string room, FinalLog<TState> log) =>
        _routes.Zip(_settings.Effects, (route, effect) => new EffectConsumer<TState>(log, route, async call =>
        {
            var author = _scopes.ArePrepared ? await _findUser(call.Author).ConfigureAwait(false) : null;
            await _scopes.RunAsync(room, author, services =>
            {
                FileWait.IsOver = log.Time.GetUtcNow() - call.ServerTime >= _settings.Options.MaxFileWait;
                return effect.Handle(room, call, services);
            }).ConfigureAwait(false);
        }));

    public List<ProjectionConsumer<TState>> CreateProjections(ListedRoom room, FinalLog<TState> log) =>
    [
        .. _settings.Projections.Select((projection, number) =>
            new ProjectionConsumer<TState>(log, number, () => projection.Create(room.Name), _scopes, room.Name, LongestProjectionPause)
            {
                LogFailure = failure => _logger.ProjectionFailed(failure, room.Name),
                Identity = room.Genesis.Nonce,
                Turns = _turns[number],
            }),
    ];
}
