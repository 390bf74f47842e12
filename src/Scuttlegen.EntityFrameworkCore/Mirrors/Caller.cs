using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>The application's call of a context. If that is synchronous, all tasks here have ended when they are returned.</summary>
internal readonly record struct Caller(DbContext Db, bool IsAsync, CancellationToken Token)
{
    public ILogger Logger => Db.GetService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms");

    public Task<List<T>> ListAsync<T>(IQueryable<T> query) => IsAsync ? query.ToListAsync(Token) : Task.FromResult(query.ToList());

    /// <summary>Asks the connection about itself. That bypasses the application's interceptors, which may answer from a cache.</summary>
    /// <returns>The first value, or <see langword="null"/> if there is no row.</returns>
    public async Task<object?> ReadScalarAsync(string sql)
    {
        var connection = Db.GetService<IRelationalConnection>();
        await RunAsync(() => connection.Open(), token => connection.OpenAsync(token)).ConfigureAwait(false);
        try
        {
            using var command = connection.DbConnection.CreateCommand();
#pragma warning disable CA2100 // The statements hold only constants and the escaped names of the model.
            command.CommandText = sql;
#pragma warning restore CA2100
            if (connection.CurrentTransaction is { } transaction) command.Transaction = transaction.GetDbTransaction();
            return IsAsync ? await command.ExecuteScalarAsync(Token).ConfigureAwait(false) : command.ExecuteScalar();
        }
        finally
        {
            await RunAsync(() => connection.Close(), _ => connection.CloseAsync()).ConfigureAwait(false);
        }
    }

    public Task RunAsync(Action blocking, Func<CancellationToken, Task> waiting)
    {
        if (IsAsync) return waiting(Token);
        blocking();
        return Task.CompletedTask;
    }
}
