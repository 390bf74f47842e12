using Npgsql;
using Scuttlegen.Rooms.Tests.Postgres;

namespace ServerPeer.Tests;

/// <summary>
/// One <see cref="OwnServer"/> for all tests of a project: name this class in an <see cref="AssemblyFixtureAttribute"/>. The server starts
/// when a test first needs it. Without an installed server, that test is skipped.
/// </summary>
public sealed class PostgreSqlServer : IAsyncDisposable
{
    private readonly Lazy<Task> _started;
    private OwnServer? _server;

    // The port is chosen only at the start, so that no other server takes it before.
    public PostgreSqlServer() => _started = new Lazy<Task>(() =>
    {
        _server = new OwnServer();
        return _server.StartAsync();
    });

    /// <summary>A connection string for a database that does not exist yet.</summary>
    public async Task<string> NewDatabaseAsync()
    {
        await _started.Value;
        return new NpgsqlConnectionStringBuilder(_server!.Database) { Database = $"test_{Guid.NewGuid():n}" }.ConnectionString;
    }

    public ValueTask DisposeAsync() => _server?.DisposeAsync() ?? ValueTask.CompletedTask;
}
