using Microsoft.EntityFrameworkCore;

namespace OrderDesk.Server;

/// <summary>At each midnight, takes over the next price list, and marks the orders of past days as shipped. It knows no rooms.</summary>
public sealed partial class NightJob(IServiceScopeFactory scopes, TimeProvider time, ILogger<NightJob> logger) : BackgroundService
{
    public static async Task RunAsync(Office db, DateOnly shippedUntil)
    {
        await db.Articles.Where(article => article.NextPrice != null)
            .ExecuteUpdateAsync(set => set.SetProperty(a => a.Price, a => a.NextPrice).SetProperty(a => a.NextPrice, (decimal?)null));
        await db.Orders.Where(order => order.Status == OrderStatus.Booked && order.ShipsOn <= shippedUntil)
            .ExecuteUpdateAsync(set => set.SetProperty(order => order.Status, OrderStatus.Shipped));
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            var now = time.GetLocalNow();
            await Task.Delay(TimeSpan.FromDays(1) - now.TimeOfDay, time, stoppingToken);
            await using var scope = scopes.CreateAsyncScope();
            var run = RunAsync(scope.ServiceProvider.GetRequiredService<Office>(), DateOnly.FromDateTime(now.Date));
            await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (run.Exception is { } failure) LogFailure(failure);
        }
    }

    [LoggerMessage(LogLevel.Error, "The night job has failed. It runs again tomorrow.")]
    private partial void LogFailure(Exception failure);
}
