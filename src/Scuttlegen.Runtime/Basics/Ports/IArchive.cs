using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Scuttlegen;

/// <summary>
/// Provides an archive: a place for the batches of stores that all peers can reach at any time. An <see cref="ITransport"/> may implement
/// this interface too. Its stores then write their batches to the archive, and read missing batches from it, even while no other peer is
/// connected.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IArchiveTransport
{
    /// <summary>Opens the archive of a store. Returns immediately, even if the archive cannot be reached.</summary>
    /// <param name="store">The store and room.</param>
    /// <returns>The archive, which the store disposes; <see langword="null"/> if this transport has none.</returns>
    IArchive? OpenArchive(StoreId store);
}

/// <summary>
/// The archive of one store: entries in the order in which they were added. Each entry has a position: a number above 0 that is higher for
/// later entries. An entry holds consecutive batches of one feed, as a frame of the protocol. A store checks the frames of an archive as it
/// checks those of other peers. So an archive can hold updates back, but cannot forge any. A store makes one call at a time,
/// unless <see cref="MaxConcurrentSearches"/> allows more.
/// </summary>
/// <remarks>Every method throws an <see cref="ArchiveException"/> if the archive cannot carry out the call.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IArchive : IAsyncDisposable
{
    /// <summary>How many calls of <see cref="FindAsync"/> may run at once. The default is 1.</summary>
    int MaxConcurrentSearches => 1;

    /// <summary>Returns the last entry of each feed in the archive. The first call creates the archive if there is none.</summary>
    /// <param name="after">
    /// Leaves out the feeds whose last entry is at this position or before it; 0 for all feeds. The archive may return more feeds than
    /// asked for. It must return all feeds if it has lost entries since the last call.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken = default);

    /// <summary>Finds the first entry of a feed that holds updates after a sequence.</summary>
    /// <param name="feed">The last entry of the feed, as <see cref="LookAsync"/> has returned it.</param>
    /// <param name="sequence">
    /// The sequence. It may be at or after the end of <paramref name="feed"/>: if that entry is a copy of an old one, the store looks for
    /// later updates before it.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The sequences and the position of the entry; <see langword="null"/> if there is none.</returns>
    ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken = default);

    /// <summary>Reads all entries from a position on, in order. Ends with the last entry that was there when the call began.</summary>
    IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads the entries of one feed, in order. The store often stops after the first one, so do not fetch far ahead. The default filters
    /// the result of <see cref="ReadAsync"/>.
    /// </summary>
    /// <param name="feed">The last entry of the feed, as <see cref="LookAsync"/> has returned it. Later entries may be left out.</param>
    /// <param name="first">The position from which to read.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    async IAsyncEnumerable<ArchiveEntry> ReadFeedAsync(
        ArchiveEntryInfo feed, ulong first, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var entry in ReadAsync(first, cancellationToken).ConfigureAwait(false))
        {
            if (entry.Info.Source == feed.Source) yield return entry;
            if (entry.Info.Position >= feed.Position) yield break;
        }
    }

    /// <summary>
    /// Adds an entry, which is durable when the call completes. If another peer has added an entry to the same feed meanwhile, adds
    /// nothing. So no batch is stored twice.
    /// </summary>
    /// <param name="entry">
    /// The entry to add. The caller sets <c>entry.Info.Position</c> to the position of the feed's last entry, or to 0 if it knows none. The
    /// archive adds the entry only if the feed still ends there.
    /// </param>
    /// <param name="cancellationToken">Cancels the call. The entry may have been added nevertheless.</param>
    /// <returns>The position of the new entry; 0 if it was not added, because it does not follow the last entry of the feed.</returns>
    ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken = default);

    /// <summary>Describes all entries, in order.</summary>
    ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken = default);

    /// <summary>Deletes the entries at these positions. Some of them may be gone already.</summary>
    ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken = default);

    /// <summary>
    /// Deletes entries that a cut covers but does not prune, so that peers still keep their updates. The archive need not overwrite them.
    /// Some of them may be gone already. The default calls <see cref="RemoveAsync"/>.
    /// </summary>
    ValueTask RemoveUnprunedAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken = default) =>
        RemoveAsync(positions, cancellationToken);

    /// <summary>Reads the snapshot that belongs to <see cref="ArchiveContent.Cut"/>. The store keeps the returned memory.</summary>
    ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken = default);

    /// <summary>Replaces the cut and its snapshot.</summary>
    /// <param name="cut">
    /// The record of the cut. Equal records always come with equal snapshots. A record names each feed that the snapshot covers, so it may
    /// be larger than <see cref="ArchiveContent.MaxFrameBytes"/>.
    /// </param>
    /// <param name="snapshot">The snapshot.</param>
    /// <param name="covered">
    /// For each feed, the last sequence that the snapshot covers. If the archive is full, it may delete former snapshots and the entries up
    /// to these sequences, but only if that makes enough room for the new snapshot.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>
    /// Whether the cut was replaced. <see langword="false"/> if it could not be, because the archive has changed since the last call of
    /// <see cref="LookAsync"/>. For example, another peer has replaced the cut. The store then looks again.
    /// </returns>
    ValueTask<bool> WriteCutAsync(
        ReadOnlyMemory<byte> cut,
        ReadOnlyMemory<byte> snapshot,
        IReadOnlyDictionary<Source, ulong> covered,
        CancellationToken cancellationToken = default);

    /// <summary>
    /// The store calls this after it has deleted all entries that the current cut covers. Deletes the former snapshots, and sets
    /// <see cref="ArchiveContent.HoldsCovered"/> to <see langword="false"/> for that cut.
    /// </summary>
    ValueTask EndRemovalAsync(CancellationToken cancellationToken = default);
}

/// <summary>What an archive holds.</summary>
/// <param name="Position">The position of the last entry; 0 if the archive is empty.</param>
/// <param name="Feeds">The last entry of each feed.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ArchiveContent(ulong Position, ImmutableArray<ArchiveEntryInfo> Feeds)
{
    /// <summary>
    /// Whether <see cref="Feeds"/> contains all feeds. If not, it may leave out the feeds that have no entry after the position that was
    /// passed to <see cref="IArchive.LookAsync"/>.
    /// </summary>
    public bool IsComplete { get; init; } = true;

    /// <summary>The record of the cut with which the archived log begins; empty if it was not cut.</summary>
    public ReadOnlyMemory<byte> Cut { get; init; }

    /// <summary>Whether the snapshot of the cut is missing, or a part of it. A store that has the snapshot writes it again.</summary>
    public bool LacksSnapshot { get; init; }

    /// <summary>Whether the archive may still hold entries that the cut covers, or parts of former snapshots.</summary>
    public bool HoldsCovered { get; init; }

    /// <summary>Whether the archive keeps the updates that a cut covers. Stores then delete nothing from it.</summary>
    public bool KeepsHistory { get; init; }

    /// <summary>
    /// Whether a feed may lack entries before its last one, for example because somebody has deleted them. The store then lists all
    /// entries, and adds the missing batches again.
    /// </summary>
    public bool MayHaveGaps { get; init; }

    /// <summary>
    /// Names a setting with which the archive works but may lose updates, and says what to do; <see langword="null"/> if there is none. The
    /// store goes on using the archive, and reports <see cref="ArchiveProblem.WrongSettings"/>.
    /// </summary>
    public string? WrongSetting { get; init; }

    /// <summary>
    /// The present time by the archive's own clock, if it has one. A peer whose clock was far ahead needs that to know that its clock is
    /// right again.
    /// </summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>The largest frame that an entry may hold, in bytes.</summary>
    public int MaxFrameBytes { get; init; } = 256 * 1024;
}

/// <summary>
/// Describes an entry of an archive without its batches. The last entry of a feed also says where the feed ends in the archive. If the
/// description of an entry is damaged, both sequences are 0.
/// </summary>
/// <param name="Source">The source that wrote the feed.</param>
/// <param name="FirstSequence">The sequence of the first update in the entry.</param>
/// <param name="Sequence">The sequence of the last update in the entry.</param>
/// <param name="Hash">The first 8 bytes of the feed's chain hash after that update.</param>
/// <param name="Position">The position of the entry.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct ArchiveEntryInfo(Source Source, ulong FirstSequence, ulong Sequence, ulong Hash, ulong Position);

/// <summary>An entry of an archive.</summary>
/// <param name="Info">Describes the entry.</param>
/// <param name="Frame">The batches, as a frame that another peer could have sent.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct ArchiveEntry(ArchiveEntryInfo Info, ReadOnlyMemory<byte> Frame);

/// <summary>Why an archive could not carry out a call.</summary>
public enum ArchiveProblem
{
    /// <summary>The archive cannot be reached, or has not answered in time.</summary>
    Unreachable,

    /// <summary>The medium has no archive, or the archive is switched off there.</summary>
    NotEnabled,

    /// <summary>This peer may not use the archive.</summary>
    NotPermitted,

    /// <summary>The archive has no room for more updates.</summary>
    Full,

    /// <summary>The archive does not take entries of this size.</summary>
    EntryTooLarge,

    /// <summary>The archive exists with other settings, or does not support the requested ones.</summary>
    WrongSettings,

    /// <summary>The archive refused for another reason, which the message names.</summary>
    Refused,
}

/// <summary>An archive could not carry out a call. The store goes on without the archive, and tries again.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ArchiveException : IOException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="problem">What kind of problem it is.</param>
    /// <param name="message">What failed, where, and what to do.</param>
    /// <param name="innerException">The exception of the medium's client library.</param>
    public ArchiveException(ArchiveProblem problem, string message, Exception? innerException = null)
        : base(message, innerException) => Problem = problem;

    /// <summary>What kind of problem it is.</summary>
    public ArchiveProblem Problem { get; }
}
