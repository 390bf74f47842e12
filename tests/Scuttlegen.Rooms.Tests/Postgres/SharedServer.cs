using Npgsql;
using ServerPeer.Tests;

[assembly: AssemblyFixture(typeof(PostgreSqlServer))]

namespace Scuttlegen.Rooms.Tests.Postgres;

internal static class SharedServer
{
    /// <summary>Creates an empty database, and returns a connection string that is patient with a busy machine.</summary>
    public static async Task<string> CreateDatabaseAsync(this PostgreSqlServer server)
    {
        var database = await server.NewDatabaseAsync();
        var name = new NpgsqlConnectionStringBuilder(database).Database;
        await OwnServer.RunSqlAsync(database + ";Database=postgres", $"CREATE DATABASE {name} TEMPLATE template0");
        return database;
    }
}
