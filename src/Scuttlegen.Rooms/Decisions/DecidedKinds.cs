using System.Collections.Immutable;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The actions that need a decision, as one opening of a room knows them.</summary>
/// <param name="Since">For each of them, when a build with its handler first started, in milliseconds since the Unix epoch.</param>
/// <param name="Lacking">Those for which this build has no handler.</param>
internal sealed record KnownDecisions(ImmutableDictionary<Type, long> Since, ImmutableHashSet<Type> Lacking);

/// <summary>The table <c>decided_kind</c>. It lists the actions for which any build has had a handler, until a build retires it.</summary>
internal sealed class DecidedKinds<TState>
{
    private readonly Database _database;
    private readonly Dictionary<string, Type> _types;
    private readonly List<string> _handled, _retired;
    private volatile KnownDecisions _known = new([], []);

    public DecidedKinds(RoomSettings<TState> settings, Database database)
    {
        var table = settings.CreateTable();
        _database = database;
        _types = table.Kinds.Zip(table.ActionTypes).ToDictionary();
        _handled = KindsOf(settings.Duties.Decisions.Select(static decision => decision.Action));
        _retired = [.. KindsOf(settings.Duties.Retired).Except(_handled)];

        List<string> KindsOf(IEnumerable<Type> actions)
        {
            var routes = EffectRoute.Plan(table, actions.Select(static action => (action.Name, action)));
            return [.. _types.Where(kind => routes.Any(route => route.TakesType(kind.Value))).Select(static kind => kind.Key)];
        }
    }

    public KnownDecisions Known => _known;

    /// <summary>The edits that nobody has decided or retired, of tables that have a decided edit.</summary>
    public IEnumerable<string> UndecidedEdits =>
        from kind in _types.Keys.Except(_handled).Except(_retired)
        where TableOf(kind) is { } table && _handled.Exists(other => TableOf(other) == table)
        select kind;

    /// <summary>Stores the handlers that this build has, and forgets those that it retires.</summary>
    public async Task NoteBuildAsync(DateTimeOffset now)
    {
        var stored = await ReadAsync().ConfigureAwait(false);
        foreach (var kind in _handled.Except(stored.Keys))
        {
            await _database.ExecuteAsync(
                "INSERT INTO decided_kind VALUES (@0, @1) ON CONFLICT DO NOTHING", kind, now.ToUnixTimeMilliseconds())
                .ConfigureAwait(false);
        }

        foreach (var kind in _retired.Intersect(stored.Keys))
            await _database.ExecuteAsync("DELETE FROM decided_kind WHERE kind = @0", kind).ConfigureAwait(false);
        await RefreshAsync().ConfigureAwait(false);
    }

    /// <summary>Reads what other instances have stored. A kind that this build does not know waits anyway.</summary>
    /// <returns>Whether this build now lacks other handlers than before.</returns>
    public async Task<bool> RefreshAsync()
    {
        var kinds = (await ReadAsync().ConfigureAwait(false)).Where(kind => _types.ContainsKey(kind.Key) && !_retired.Contains(kind.Key));
        var before = _known;
        _known = new KnownDecisions(
            kinds.ToImmutableDictionary(kind => _types[kind.Key], static kind => kind.Value),
            [.. kinds.Where(kind => !_handled.Contains(kind.Key)).Select(kind => _types[kind.Key])]);
        return !_known.Lacking.SetEquals(before.Lacking);
    }

    private string? TableOf(string kind) => EffectRoute.IsRowEdit(_types[kind]) ? kind[..kind.LastIndexOf('.')] : null;

    private async Task<Dictionary<string, long>> ReadAsync() => (await _database
        .QueryAsync("SELECT kind, since FROM decided_kind", static row => (row.GetString(0), row.GetInt64(1)))
        .ConfigureAwait(false)).ToDictionary();
}
