using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Scuttlegen.Hosting;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Applies the <see cref="Quotas"/> to each source of other peers. For each source it tracks the rates of updates and bytes, and the names
/// of at most <see cref="Quotas.MaxUnknownKinds"/> kinds of actions that the store does not know.
/// </summary>
/// <param name="quotas">The quotas.</param>
/// <param name="isKnown">Whether the store knows a kind.</param>
/// <param name="encryption">Decrypts bodies. If a body cannot be decrypted, its kinds and payloads are not checked.</param>
internal sealed class SourceQuotas(Quotas quotas, Predicate<string> isKnown, RoomEncryption encryption)
{
    private readonly Dictionary<Source, (TokenBucket Updates, TokenBucket Bytes)> _rates = [];
    private readonly Dictionary<Source, HashSet<string>> _unknownKinds = [];

    /// <summary>The kinds of actions that the store does not know. Each comes with a source that has used it.</summary>
    public ImmutableArray<(Source Source, string Kind)> UnknownKinds =>
        _unknownKinds.Count == 0 ? [] : [.. _unknownKinds.SelectMany(static item => item.Value.Select(kind => (item.Key, kind)))];

    /// <summary>The limits of a host, whose rate counts for all devices and rooms of a person.</summary>
    public IRoomLimits? Room { get; init; }

    public ThrottledAuthors Throttled { get; } = new();

    private bool HasRates => quotas.UpdatesPerSecond is not null || quotas.BytesPerSecond is not null;

    public bool AcceptsAuthor(PeerId author) => quotas.Authors?.Contains(author) != false;

    /// <summary>Whether no quota can refuse some batches, whenever they are offered.</summary>
    public bool AlwaysAdmits(Source source, Batch[] batches) => !HasRates
        && Room is null
        && quotas.MaxPayloadBytes >= WireLimits.MaxPayloadBytes
        && AcceptsAuthor(source.Peer)
        && Array.TrueForAll(batches, batch => Array.TrueForAll(KindsOf(source, batch), isKnown));

    /// <summary>Says which quota keeps a source's batches from entering now; <see langword="null"/> if none does.</summary>
    /// <param name="source">The source.</param>
    /// <param name="newBatches">The batches. This peer holds none of them yet.</param>
    /// <param name="now">The current time.</param>
    /// <param name="wait">
    /// How long the batches have to wait; <see cref="TimeSpan.MaxValue"/> if they can never enter under these quotas. Ignore it if the
    /// result is <see langword="null"/>.
    /// </param>
    public string? FindExceeded(Source source, ReadOnlySpan<Batch> newBatches, TimeSpan now, out TimeSpan wait)
    {
        wait = TimeSpan.MaxValue;
        if (newBatches.IsEmpty) return null;
        if (!AcceptsAuthor(source.Peer))
            return $"its author is not among those whose updates this peer accepts ({nameof(Quotas)}.{nameof(Quotas.Authors)})";
        if (HasTooManyKinds(source, newBatches))
        {
            return $"it uses more than {quotas.MaxUnknownKinds} kinds that this version does not know "
                + $"({nameof(Quotas)}.{nameof(Quotas.MaxUnknownKinds)})";
        }

        if (quotas.MaxPayloadBytes < WireLimits.MaxPayloadBytes && HasTooLargePayload(source, newBatches))
            return $"one of its actions has more than {quotas.MaxPayloadBytes} bytes ({nameof(Quotas)}.{nameof(Quotas.MaxPayloadBytes)})";

        var rate = FindExceededRate(source, now, out wait);
        if (rate is not null) Throttled.NoteRefused(source.Peer, wait, now);
        return rate;
    }

    private string? FindExceededRate(Source source, TimeSpan now, out TimeSpan wait)
    {
        wait = TimeSpan.Zero;
        if (Room is not null && (wait = Room.FindWait(source.Peer)) > TimeSpan.Zero)
            return "its person writes faster than the host allows (RoomHostOptions.BytesPerSecondPerPerson)";

        // A source has no rates to check until one of its batches is admitted. Its rate limiters are created only then, so that sources
        // whose batches never enter take no memory.
        ref var rate = ref CollectionsMarshal.GetValueRefOrNullRef(_rates, source);
        if (Unsafe.IsNullRef(ref rate)) return null;
        if ((wait = rate.Updates.WaitTime(now)) > TimeSpan.Zero)
        {
            return $"its author has written more than {quotas.UpdatesPerSecond} updates a second "
                + $"({nameof(Quotas)}.{nameof(Quotas.UpdatesPerSecond)})";
        }

        if ((wait = rate.Bytes.WaitTime(now)) > TimeSpan.Zero)
        {
            return $"its author has written more than {quotas.BytesPerSecond} bytes a second "
                + $"({nameof(Quotas)}.{nameof(Quotas.BytesPerSecond)})";
        }

        return null;
    }

    /// <summary>Notes that a batch was admitted.</summary>
    /// <param name="source">Its source.</param>
    /// <param name="batch">The batch.</param>
    /// <param name="now">
    /// The current time; <see langword="null"/> if the batch was read from the storage. Then it does not count towards the rates.
    /// </param>
    public void NoteAdmitted(Source source, Batch batch, TimeSpan? now)
    {
        foreach (var kind in KindsOf(source, batch))
        {
            if (!isKnown(kind)) NoteUnknown(source, kind);
        }

        if (now is not { } when) return;
        Room?.NoteWritten(source.Peer, batch.Header.Count, batch.Length);
        Throttled.NoteAdmitted(source.Peer, when);
        if (!HasRates) return;
        ref var rate = ref RateOf(source, when);
        rate.Updates.Take(batch.Header.Count, when);
        rate.Bytes.Take(batch.Length, when);
    }

    /// <summary>Notes that an admitted batch of a source uses a kind that the store does not know.</summary>
    public void NoteUnknown(Source source, string kind)
    {
        ref var unknown = ref CollectionsMarshal.GetValueRefOrAddDefault(_unknownKinds, source, out _);
        (unknown ??= new HashSet<string>(StringComparer.Ordinal)).Add(kind);
    }

    /// <summary>Forgets the unknown kinds that occurred only in batches which a feed no longer has.</summary>
    public void RecountKinds(Feed feed)
    {
        if (!_unknownKinds.Remove(feed.Source)) return;
        for (var i = 0; i < feed.BatchCount; i++) NoteAdmitted(feed.Source, feed[i], now: null);
    }

    private ref (TokenBucket Updates, TokenBucket Bytes) RateOf(Source source, TimeSpan now)
    {
        ref var rate = ref CollectionsMarshal.GetValueRefOrAddDefault(_rates, source, out var exists);
        if (!exists)
            rate = (new TokenBucket(quotas.UpdatesPerSecond, quotas.Burst, now), new TokenBucket(quotas.BytesPerSecond, quotas.Burst, now));
        return ref rate;
    }

    private bool HasTooManyKinds(Source source, ReadOnlySpan<Batch> newBatches)
    {
        HashSet<string>? more = null;
        var held = _unknownKinds.GetValueOrDefault(source);
        foreach (var batch in newBatches)
        {
            foreach (var kind in KindsOf(source, batch))
            {
                if (!isKnown(kind) && held?.Contains(kind) != true) (more ??= new HashSet<string>(StringComparer.Ordinal)).Add(kind);
            }
        }

        return more is not null && (held?.Count ?? 0) + more.Count > quotas.MaxUnknownKinds;
    }

    private string[] KindsOf(Source source, Batch batch)
    {
        if (batch.Header.Key is null) return batch.Header.Kinds;
        var opened = encryption.Open(source, batch);
        return opened.IsOpen ? opened.Updates.Kinds : [];
    }

    private bool HasTooLargePayload(Source source, ReadOnlySpan<Batch> newBatches)
    {
        foreach (var batch in newBatches)
        {
            var opened = encryption.Open(source, batch);
            if (!opened.IsOpen) continue;
            var updates = opened.Updates;
            while (updates.MoveNext())
            {
                if (updates.Payload.Length > quotas.MaxPayloadBytes) return true;
            }
        }

        return false;
    }
}
