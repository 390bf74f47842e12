namespace Scuttlegen;

/// <content>Flushes a store that is still open when the process ends.</content>
internal sealed partial class StoreDriver<TState> : IFlushedAtExit
{
    public async Task FlushAtExitAsync()
    {
        await ClosingStep.RunAsync(FlushOrCloseAsync, _logger, CancellationToken.None).ConfigureAwait(false);
        foreach (var service in _services) service.ProcessEnds();
    }

    public void ReportUnflushed() => _logger.NotFlushedAtExit();

    private async ValueTask FlushOrCloseAsync()
    {
        if (_isClosing)
        {
            await _closing.Value.ConfigureAwait(false);
            return;
        }

        if (_fault is not null || Use(static replica => replica.WrittenCount == 0)) return;
        await WhenHandedOverAsync().ConfigureAwait(false);
        if (Use(static replica => replica.Context.IsConnected)) await FlushAsync(CancellationToken.None).ConfigureAwait(false);
    }
}
