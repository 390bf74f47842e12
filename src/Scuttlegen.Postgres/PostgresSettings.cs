using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>The checked arguments of <c>UsePostgres</c>.</summary>
internal sealed record PostgresSettings
{
    // With Npgsql's default, one instance could take all connections that a default server has.
    private const int PoolSize = 20;

    private readonly string? _connectionString;

    /// <exception cref="ArgumentException">The name of the schema is malformed.</exception>
    public PostgresSettings(string schema, bool hasSynchronousStandbys)
    {
        ArgumentNullException.ThrowIfNull(schema);
        if (schema.Length is 0 or > 63 || !schema.All(static sign => char.IsAsciiLetterLower(sign) || sign is '_' or (>= '0' and <= '9')))
            throw new ArgumentException("The name of the schema has 1 to 63 of the characters a to z, 0 to 9 and '_'.", nameof(schema));
        Schema = schema;
        HasSynchronousStandbys = hasSynchronousStandbys;
    }

    /// <exception cref="ArgumentException">The connection string or the name of the schema is malformed.</exception>
    public PostgresSettings(string connectionString, string schema, bool hasSynchronousStandbys = false)
        : this(schema, hasSynchronousStandbys)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(connectionString);
        if (connectionString.Split("://") is ["postgres" or "postgresql", _, ..])
        {
            throw new ArgumentException(
                "Write the database as 'Host=…;Database=…;Username=…', not as an address with 'postgres://'.", nameof(connectionString));
        }

        var connection = new NpgsqlConnectionStringBuilder(connectionString) { SearchPath = null, NoResetOnClose = true };
        if (!connection.ShouldSerialize("Maximum Pool Size")) connection.MaxPoolSize = Math.Max(PoolSize, connection.MinPoolSize);
        _connectionString = connection.ConnectionString;
    }

    /// <summary>The application's data source, in place of a connection string.</summary>
    public NpgsqlDataSource? Borrowed { get; init; }

    public string Schema { get; }

    public bool HasSynchronousStandbys { get; }

    public NpgsqlDataSource OpenSource() => Borrowed ?? NpgsqlDataSource.Create(_connectionString!);
}
