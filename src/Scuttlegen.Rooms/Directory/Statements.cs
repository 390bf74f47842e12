using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>Runs SQL with the parameters <c>@0</c>, <c>@1</c> and so on.</summary>
internal static class Statements
{
    /// <summary>Runs a statement, and returns the number of changed rows.</summary>
    public static async Task<int> ExecuteAsync(this DbConnection connection, string sql, params object[] values)
    {
        using var command = Create(connection, sql, values);
        return await command.ExecuteNonQueryAsync().ConfigureAwait(false);
    }

    public static async Task<List<T>> QueryAsync<T>(
        this DbConnection connection, string sql, Func<DbDataReader, T> read, params object[] values)
    {
        using var command = Create(connection, sql, values);
        var reader = await command.ExecuteReaderAsync().ConfigureAwait(false);
        await using var closing = reader.ConfigureAwait(false);
        var rows = new List<T>();
        while (await reader.ReadAsync().ConfigureAwait(false)) rows.Add(read(reader));

        // The commit follows the rows. Disposing the reader would wait for it too, but may hide a timeout.
        await reader.NextResultAsync().ConfigureAwait(false);
        return rows;
    }

    /// <summary>Names the first parameters, for <c>IN (…)</c>.</summary>
    public static string ListOf(int count) => string.Join(", ", Enumerable.Range(0, count).Select(static index => $"@{index}"));

    public static byte[] ToBytes(this Source source)
    {
        var bytes = new byte[Source.Size];
        source.CopyTo(bytes);
        return bytes;
    }

    public static byte[] ToBytes(this PeerId id)
    {
        var bytes = new byte[PeerId.Size];
        id.CopyTo(bytes);
        return bytes;
    }

    public static byte[] ToBytes(this StoreId id)
    {
        var bytes = new byte[StoreId.Size];
        id.CopyTo(bytes);
        return bytes;
    }

    public static DbCommand Create(DbConnection connection, string sql, object[] values)
    {
        var command = connection.CreateCommand();
#pragma warning disable CA2100 // All statements are constants.
        command.CommandText = sql;
#pragma warning restore CA2100
        foreach (var (index, value) in values.Index())
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = ($"@{index}", value is PeerId id ? id.ToBytes() : value);
            command.Parameters.Add(parameter);
        }

        return command;
    }
}
