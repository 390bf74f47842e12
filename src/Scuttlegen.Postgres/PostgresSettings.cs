using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>The checked arguments of <see cref="PostgresExtensions.UsePostgres"/>.</summary>
internal sealed class PostgresSettings
{
    // With Npgsql's default, one instance could take all connections that a default server has.
    private const int PoolSize = 20;

    /// <exception cref="ArgumentException">The connection string or the name of the schema is malformed.</exception>
    public PostgresSettings(string connectionString, string schema, bool hasSynchronousStandbys = false)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(connectionString);
        ArgumentNullException.ThrowIfNull(schema);
        if (schema.Length is 0 or > 63 || !schema.All(static sign => char.IsAsciiLetterLower(sign) || sign is '_' or (>= '0' and <= '9')))
            throw new ArgumentException("The name of the schema has 1 to 63 of the characters a to z, 0 to 9 and '_'.", nameof(schema));
        if (connectionString.Split("://") is ["postgres" or "postgresql", _, ..])
        {
            throw new ArgumentException(
                "Write the database as 'Host=…;Database=…;Username=…', not as an address with 'postgres://'.", nameof(connectionString));
        }

        var connection = new NpgsqlConnectionStringBuilder(connectionString)
        {
            SearchPath = $"\"{schema}\"",
            Enlist = false,
            NoResetOnClose = true,
        };
        if (!connection.ShouldSerialize("Maximum Pool Size")) connection.MaxPoolSize = Math.Max(PoolSize, connection.MinPoolSize);

        // A process that freezes in a transaction must not keep its locks. The fences need each statement to see the latest commits.
        connection.Options =
            $@"-c idle_in_transaction_session_timeout=15s {connection.Options} -c default_transaction_isolation=read\ committed";

        // Only a warning tells of a commit that no standby has. Neither the role's settings nor a reload may switch the wait off.
        connection.Options += " -c client_min_messages=warning";
        if (hasSynchronousStandbys) connection.Options += " -c synchronous_commit=on";
        (ConnectionString, Schema, HasSynchronousStandbys) = (connection.ConnectionString, schema, hasSynchronousStandbys);
    }

    public string ConnectionString { get; }

    public string Schema { get; }

    public bool HasSynchronousStandbys { get; }
}
