using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;

namespace Scuttlegen.Backups;

/// <summary>Backs up the log from time to time, as <see cref="StoreOptions.Backups"/> says, and reports failures.</summary>
internal sealed class BackupSchedule : Module, IStoreService
{
    private const string LogIdKey = "backups/log";

    private readonly IBackupSource _source;
    private readonly string _path;
    private readonly StoreId _store;
    private readonly PeerId _self;
    private readonly BackupOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly PeriodicCheck _check;
    private volatile Progress _progress;

    public BackupSchedule(IBackupSource source, ModuleContext peer, bool isEmpty, ILogger logger)
    {
        _source = source;
        _options = peer.Options.Backups!;
        _path = Path.GetFullPath(_options.Folder);
        _store = peer.Store;
        _self = peer.Self.Peer;
        _time = peer.Options.TimeProvider;
        _logger = logger;
        _progress = new Progress(Last: _time.GetUtcNow());

        // A new peer first fetches the log.
        _check = new PeriodicCheck(_time, first: isEmpty ? PeriodicCheck.Interval : TimeSpan.Zero, CheckAsync);
    }

    public override StoreHealth AddTo(StoreHealth health)
    {
        var progress = _progress;
        var hangs = progress.BusySince is { } since && _time.GetElapsedTime(since) > _options.Every;
        var failure = hangs ? $"A backup to '{_options.Folder}' does not end. Check that disk." : progress.Failure;
        return health with { Backups = new(Last: new(progress.Last), failure) };
    }

    public ValueTask DisposeAsync() => _check.DisposeAsync();

    private async Task CheckAsync(CancellationToken closing)
    {
        _progress = _progress with { BusySince = _time.GetTimestamp() };
        string? failure = null;
        try
        {
            await BackUpIfDueAsync(closing).ConfigureAwait(false);
        }
        catch (Exception) when (closing.IsCancellationRequested)
        {
            // The backup is still due at the next opening.
        }
        catch (Exception exception)
        {
            _logger.BackupFailed(exception, PeriodicCheck.Interval);
            failure = $"Backups to '{_options.Folder}' fail: {exception.Message}";
        }

        _progress = _progress with { BusySince = null, Failure = failure };
    }

    private async Task BackUpIfDueAsync(CancellationToken closing)
    {
        var now = _time.GetUtcNow();
        var folder = new BackupFolder(_path, _store, _self, await IdentifyLogAsync(closing).ConfigureAwait(false));
        folder.Prepare();
        folder.KeepNewest(_options.Keep);

        // A backup with a future date has an unknown age.
        if (folder.FindLastDate() is { } last && last <= now)
        {
            _progress = _progress with { Last = last };
            if (now - last < _options.Every) return;
        }

        folder.RequireSpaceFor(_source.BackupBytes);
        var path = folder.NameNext(now);
        await _source.BackupAsync(path, closing).ConfigureAwait(false);
        _progress = _progress with { Last = now };
        _logger.BackupMade(path);
        folder.KeepNewest(_options.Keep);
    }

    /// <summary>A new log of the same key must not displace the backups of a lost one. A restored log keeps its id.</summary>
    private async Task<byte[]> IdentifyLogAsync(CancellationToken closing)
    {
        if (await _source.ReadValueAsync(LogIdKey, closing).ConfigureAwait(false) is { } stored) return stored;
        var id = RandomNumberGenerator.GetBytes(4);
        await _source.WriteValueAsync(LogIdKey, id, closing).ConfigureAwait(false);
        return id;
    }

    /// <param name="Last">When the last backup began; without one, when the store was opened.</param>
    /// <param name="BusySince">The timestamp at which the running check began.</param>
    /// <param name="Failure">Why the last check has failed.</param>
    private sealed record Progress(DateTimeOffset Last, long? BusySince = null, string? Failure = null);
}
