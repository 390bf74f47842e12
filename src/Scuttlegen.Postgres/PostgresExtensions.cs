using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>Keeps the rooms of a host in PostgreSQL.</summary>
public static class PostgresExtensions
{
    /// <summary>
    /// Keeps the rooms, users and devices in a PostgreSQL database. The host creates its tables when it first starts. An update is
    /// committed before anybody hears of it, and only the last opening of a room can write.
    /// </summary>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="connectionString">For Npgsql. The database must exist. The pool has 20 connections, unless this sets its size.</param>
    /// <param name="schema">The host's own schema: up to 63 of the characters <c>a</c> to <c>z</c>, digits and <c>_</c>.</param>
    /// <param name="hasSynchronousStandbys">
    /// Whether a failover never loses a commit. If not, a failover counts as a restore, and all rooms pause. If so, the host does not
    /// notice a point-in-time recovery either, and sets <c>synchronous_commit = on</c> for its transactions.
    /// </param>
    /// <exception cref="ArgumentException">The connection string or the name of the schema is malformed.</exception>
    public static RoomsBuilder<TState> UsePostgres<TState>(
        this RoomsBuilder<TState> rooms, string connectionString, string schema = "scuttlegen", bool hasSynchronousStandbys = false)
    {
        ArgumentNullException.ThrowIfNull(rooms);
        var settings = new PostgresSettings(connectionString, schema, hasSynchronousStandbys);
        rooms.Settings.OpenDatabase = services => OpenAsync(settings, services);
        return rooms;
    }

    /// <summary>
    /// Does what <see cref="UsePostgres"/> does, with the application's own data source: for passwords that rotate, or to share a pool.
    /// The host leaves no setting on its connections, and does not dispose it.
    /// </summary>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="dataSource">Returns the data source. By default, it is the <see cref="NpgsqlDataSource"/> among the services.</param>
    /// <param name="schema">See <see cref="UsePostgres"/>.</param>
    /// <param name="hasSynchronousStandbys">Whether a failover never loses a commit: see <see cref="UsePostgres"/>.</param>
    /// <exception cref="ArgumentException">The name of the schema is malformed.</exception>
    public static RoomsBuilder<TState> UsePostgresDataSource<TState>(
        this RoomsBuilder<TState> rooms,
        Func<IServiceProvider, NpgsqlDataSource>? dataSource = null,
        string schema = "scuttlegen",
        bool hasSynchronousStandbys = false)
    {
        ArgumentNullException.ThrowIfNull(rooms);
        var settings = new PostgresSettings(schema, hasSynchronousStandbys);
        rooms.Settings.OpenDatabase = services => OpenAsync(
            settings with { Borrowed = dataSource?.Invoke(services) ?? services.GetRequiredService<NpgsqlDataSource>() }, services);
        return rooms;
    }

    private static async Task<Database> OpenAsync(PostgresSettings settings, IServiceProvider services) =>
        await PostgresDatabase.OpenAsync(settings, services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms"))
            .ConfigureAwait(false);
}
