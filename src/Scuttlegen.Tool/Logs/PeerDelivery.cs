using System.Diagnostics;
using Scuttlegen.Streams;
using Scuttlegen.Tool.Peers;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// Sends the updates of an import to a running peer. The peer passes each one on as it arrives, so none can be taken back. If the delivery
/// ends early, this class tells the user how to import the rest.
/// </summary>
/// <param name="terminal">Where to tell.</param>
/// <param name="peer">Gets the updates.</param>
/// <param name="settings">The store, and how many actions were skipped.</param>
/// <param name="keys">The keys of the room.</param>
/// <param name="store">Holds the updates, under a source of their own.</param>
internal sealed class PeerDelivery(Terminal terminal, RunningPeer peer, ImportCommand.Settings settings, RoomKeys keys, ImportedStore store)
{
    // A quota per second may let nothing in for a while.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private static readonly Action<double> NoReport = static _ => { };

    /// <summary>Sends until the peer holds all updates. The store here is gone afterwards, so nobody could send them later.</summary>
    /// <exception cref="IOException">The peer refuses updates, or has gone away.</exception>
    public async Task RunAsync(IPeerConnection connection, ulong written, CancellationToken cancellationToken)
    {
        try
        {
            await terminal.WithProgressAsync("Sending", report => SendAsync(connection, written, report, cancellationToken))
                .ConfigureAwait(false);
        }
        catch (Exception early) when (early is OperationCanceledException or IOException)
        {
            await TellHowToResumeAsync(written).ConfigureAwait(false);
            throw;
        }
    }

    private async Task SendAsync(IPeerConnection connection, ulong written, Action<double> report, CancellationToken cancellationToken)
    {
        var (arrived, waited) = (0UL, Stopwatch.StartNew());
        while (true)
        {
            await connection.SynchroniseAsync(store, StreamDirection.Both, NoReport, cancellationToken).ConfigureAwait(false);
            var before = arrived;
            arrived = await CountArrivedAsync(cancellationToken).ConfigureAwait(false);
            if (arrived >= written) return;
            report((double)arrived / written);
            if (arrived > before) waited.Restart();
            if (arrived > 0 && waited.Elapsed < Patience) continue;
            throw new IOException(
                $"The peer at {peer.Address} took only {arrived} of {written} updates, and refuses the others. Its log says why: "
                + "perhaps its quotas do not list this author, or it blocks it.");
        }
    }

    private async Task TellHowToResumeAsync(ulong written)
    {
        // This comes first, because the peer may be gone, and a second Ctrl+C ends the process at once.
        terminal.WriteNote(
            "The import is incomplete. The peer keeps what has arrived: 'scuttlegen log verify --peer' counts it under the source "
            + $"{store.Source}. To import the rest, repeat the command with that count{(settings.Skip > 0 ? " added to" : " as")} --skip.");
        try
        {
            // The peer may still be working on frames that it has received.
            ulong? before = null;
            var arrived = await CountArrivedAsync(CancellationToken.None).ConfigureAwait(false);
            while (arrived != before) (before, arrived) = (arrived, await CountArrivedAsync(CancellationToken.None).ConfigureAwait(false));
            terminal.WriteNote($"The peer has {arrived} of {written} actions. Go on with --skip {(ulong)settings.Skip + arrived}.");
        }
        catch (IOException unknown)
        {
            terminal.WriteNote($"The count is not known now. {unknown.Message}");
        }
    }

    private async Task<ulong> CountArrivedAsync(CancellationToken cancellationToken)
    {
        using var copy = await OpenedLog.CopyAsync(peer, settings, keys, NoReport, cancellationToken).ConfigureAwait(false);
        var last = copy.Reader.ReadCut()?.Covered.FirstOrDefault(part => part.Source == store.Source).Sequence ?? 0;
        foreach (var (_, author, header) in copy.Reader.ReadHeaders())
        {
            if (author == store.Source) last = Math.Max(last, BatchHeader.Read(header).LastSequence);
        }

        return last;
    }
}
