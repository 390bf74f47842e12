using System.Runtime.CompilerServices;

namespace Scuttlegen.Tests;

/// <summary>Checks that a store keeps the promises in the documentation of <see cref="IArchive"/>, on which applications rely.</summary>
/// <param name="inner">The archive that carries out the calls.</param>
/// <param name="report">Gets each broken promise. An exception would not do, because the store retries after those.</param>
internal sealed class CheckedArchive(IArchive inner, Action<string> report) : IArchive
{
    private readonly Dictionary<Source, ArchiveEntryInfo> _lastEntries = [];
    private readonly HashSet<(Source Source, ulong Position)> _positions = [];
    private readonly HashSet<ulong> _ends = [0];
    private int _running;
    private bool _hasLooked, _hasCut, _isDisposed;

    public async ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken)
    {
        using var call = Begin(mayBeFirst: true);
        Require(_ends.Contains(after), $"No look has returned the position {after}.");
        var content = await inner.LookAsync(after, cancellationToken);
        if (content.IsComplete) _lastEntries.Clear();
        foreach (var last in content.Feeds)
        {
            _lastEntries[last.Source] = last;
            _positions.Add((last.Source, last.Position));
        }

        _ends.Add(content.Position);
        _hasLooked = true;
        _hasCut = !content.Cut.IsEmpty;
        return content;
    }

    public async ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken)
    {
        using var call = Begin();
        RequireLastEntry(feed);
        return await inner.FindAsync(feed, sequence, cancellationToken);
    }

    public async IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var call = Begin();
        Require(first > 0, "Positions are above 0.");
        await foreach (var entry in inner.ReadAsync(first, cancellationToken)) yield return entry;
    }

    public async IAsyncEnumerable<ArchiveEntry> ReadFeedAsync(
        ArchiveEntryInfo feed, ulong first, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var call = Begin();
        RequireLastEntry(feed);
        Require(first > 0, "Positions are above 0.");
        await foreach (var entry in inner.ReadFeedAsync(feed, first, cancellationToken)) yield return entry;
    }

    public async ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken)
    {
        using var call = Begin();
        var info = entry.Info;
        Require(info.Position == 0 || _positions.Contains((info.Source, info.Position)), $"{info} follows no entry of its feed.");
        Require(info.FirstSequence > 0 && info.FirstSequence <= info.Sequence, $"{info} holds no update.");
        var position = await inner.AppendAsync(entry, cancellationToken);
        _positions.Add((info.Source, position));
        return position;
    }

    public async ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken)
    {
        using var call = Begin();
        var entries = await inner.ListAsync(cancellationToken);
        _positions.UnionWith(entries.Select(static entry => (entry.Source, entry.Position)));
        return entries;
    }

    public async ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken)
    {
        using var call = Begin();
        RequireKnown(positions);
        await inner.RemoveAsync(positions, cancellationToken);
    }

    public async ValueTask RemoveUnprunedAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken)
    {
        using var call = Begin();
        RequireKnown(positions);
        await inner.RemoveUnprunedAsync(positions, cancellationToken);
    }

    public async ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken)
    {
        using var call = Begin();
        Require(_hasCut, "The archive has no cut.");
        return await inner.ReadSnapshotAsync(cancellationToken);
    }

    public async ValueTask<bool> WriteCutAsync(
        ReadOnlyMemory<byte> cut,
        ReadOnlyMemory<byte> snapshot,
        IReadOnlyDictionary<Source, ulong> covered,
        CancellationToken cancellationToken)
    {
        using var call = Begin();
        Require(!cut.IsEmpty, "The record of the cut is empty.");
        var isWritten = await inner.WriteCutAsync(cut, snapshot, covered, cancellationToken);
        _hasCut |= isWritten;
        return isWritten;
    }

    public async ValueTask EndRemovalAsync(CancellationToken cancellationToken)
    {
        using var call = Begin();
        Require(_hasCut, "The archive has no cut.");
        await inner.EndRemovalAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        using var call = Begin(mayBeFirst: true);
        _isDisposed = true;
        await inner.DisposeAsync();
    }

    private Call Begin(bool mayBeFirst = false, [CallerMemberName] string method = "")
    {
        Require(Interlocked.Increment(ref _running) == 1, "Another call is running.", method);
        Require(!_isDisposed, "The archive is disposed.", method);
        Require(_hasLooked || mayBeFirst, "No look has created the archive yet.", method);
        return new Call(this);
    }

    private void RequireLastEntry(ArchiveEntryInfo feed, [CallerMemberName] string method = "") =>
        Require(_lastEntries.ContainsValue(feed), $"{feed} is not the last entry that a look has returned.", method);

    private void RequireKnown(IReadOnlyList<ulong> positions, [CallerMemberName] string method = "") =>
        Require(!positions.Except(_positions.Select(static known => known.Position)).Any(), "No entry had such a position.", method);

    private void Require(bool holds, string otherwise, [CallerMemberName] string method = "")
    {
        if (!holds) report($"The store has called IArchive.{method} against its documentation. {otherwise}");
    }

    private readonly struct Call(CheckedArchive archive) : IDisposable
    {
        public void Dispose() => Interlocked.Decrement(ref archive._running);
    }
}
