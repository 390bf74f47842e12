using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>
/// Limits the wait for the application's credentials, because the client only cancels the callback's token. The limit grows with each call
/// in a row that exceeds it, so a callback that is always slow still connects in the end.
/// </summary>
internal sealed class CallbackLimit
{
    private int _exceeded;

    public NatsAuthOpts Apply(NatsOpts client, CancellationToken closed)
    {
        return client.AuthOpts.AuthCredCallback is null ? client.AuthOpts : client.AuthOpts with { AuthCredCallback = CallAsync };

        async ValueTask<NatsAuthCred> CallAsync(Uri server, CancellationToken timeout)
        {
            // On another thread, because the callback may block.
            var call = Task.Run(() => client.AuthOpts.AuthCredCallback!(server, timeout).AsTask(), closed);
            foreach (var wait in Enumerable.Repeat(client.CommandTimeout, _exceeded + 1).Prepend(client.ConnectTimeout))
                await ((Task)call).WaitAsync(wait, closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _exceeded = call.IsCompleted ? 0 : _exceeded + 1;
            return call.IsCompleted && !call.IsCanceled
                ? await call.ConfigureAwait(false)
                : throw new IOException($"{nameof(NatsAuthOpts.AuthCredCallback)} did not answer in time");
        }
    }
}
