using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms;

/// <summary>Runs the application's code for a room: each piece in a new scope, which the application's hook has prepared.</summary>
/// <param name="services">The application's services.</param>
/// <param name="prepare">The hook, if there is one.</param>
internal sealed class RoomScopes(IServiceProvider services, Func<RoomScope, Func<Task>, Task>? prepare)
{
    private static readonly AsyncLocal<bool> InHook = new();

    private readonly RunningWork _running = new();

    /// <summary>Whether the caller is the application's hook, and not the work that it prepares.</summary>
    public static bool IsPreparing => InHook.Value;

    /// <summary>Whether services may differ from room to room, and may not work outside of one.</summary>
    public bool ArePrepared => prepare is not null;

    /// <summary>Runs work on the thread pool, without the ambient values of its caller.</summary>
    public Task<T> RunAsync<T>(string room, string? userId, Func<IServiceProvider, Task<T>> work) =>
        _running.StartAsync(() => RunNestedAsync(room, userId, work));

    /// <inheritdoc cref="RunAsync{T}"/>
    public Task RunAsync(string room, string? userId, Func<IServiceProvider, Task> work) => RunAsync(room, userId, async scope =>
    {
        await work(scope).ConfigureAwait(false);
        return true;
    });

    /// <inheritdoc cref="RunningWork.DrainAsync"/>
    public Task DrainAsync(TimeProvider watchdog, CancellationToken cancellationToken) => _running.DrainAsync(watchdog, cancellationToken);

    /// <summary>Runs a part of other work of the same room, with the ambient values of that work.</summary>
    public async Task<T> RunNestedAsync<T>(string room, string? userId, Func<IServiceProvider, Task<T>> work)
    {
        var scope = services.CreateAsyncScope();
        await using var closing = scope.ConfigureAwait(false);
        if (prepare is null) return await work(scope.ServiceProvider).ConfigureAwait(false);
        return await RunInHookAsync(
            how => $"The hook of PrepareScope {how} for the room '{room}'.",
            next => prepare(new RoomScope(room, userId, scope.ServiceProvider), next),
            () => work(scope.ServiceProvider)).ConfigureAwait(false);
    }

    /// <summary>Returns the result of the work, even if the hook catches its exception or does not wait for it.</summary>
    /// <param name="describe">Makes a sentence of what the hook has done wrong.</param>
    /// <param name="hook">The application's code, which gets a function that starts the work.</param>
    /// <param name="work">The work.</param>
    public static async Task<T> RunInHookAsync<T>(Func<string, string> describe, Func<Func<Task>, Task> hook, Func<Task<T>> work)
    {
        Task<T>? running = null;
        InHook.Value = true;
        try
        {
            await hook(Next).ConfigureAwait(false);
        }
        finally
        {
            await (running ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return await (running ?? throw Misused("has not called next")).ConfigureAwait(false);

        Task Next() => running is null ? running = StartAsync() : throw Misused("has called next twice");

        async Task<T> StartAsync()
        {
            InHook.Value = false;
            return await work().ConfigureAwait(false);
        }

        InvalidOperationException Misused(string how) => new($"{describe(how)} Call it once, or throw to keep the work from running.");
    }
}
