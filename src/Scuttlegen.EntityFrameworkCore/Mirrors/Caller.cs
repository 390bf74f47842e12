using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>The application's call of a context. If that is synchronous, all tasks here have ended when they are returned.</summary>
internal readonly record struct Caller(DbContext Db, bool IsAsync, CancellationToken Token)
{
    public ILogger Logger => Db.GetService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms");

    public Task<List<T>> ListAsync<T>(IQueryable<T> query) => IsAsync ? query.ToListAsync(Token) : Task.FromResult(query.ToList());

    public Task RunAsync(Action blocking, Func<CancellationToken, Task> waiting)
    {
        if (IsAsync) return waiting(Token);
        blocking();
        return Task.CompletedTask;
    }
}
