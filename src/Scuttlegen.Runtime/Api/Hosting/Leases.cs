using System.Collections.Immutable;
using System.Threading.Channels;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>Keeps the leases of a store's effects in its local values, with their gaps, doubts and skipped calls.</summary>
internal sealed class Leases
{
    private const string CommonPrefix = "effect", CursorPrefix = "effect/", GapPrefix = "effect-gap/", SkipPrefix = "effect-skip/";
    private const string DoubtPrefix = "effect-doubt/";

    private readonly IKeyValueStorage _storage;
    private readonly ImmutableArray<Lease> _leases;
    private readonly Channel<bool> _advanced =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private readonly Dictionary<string, EffectCursor> _absentCursors = [];
    private ImmutableHashSet<string> _skipped = [];

    private Leases(IKeyValueStorage storage, ImmutableArray<string> effects)
    {
        _storage = storage;
        _leases = [.. effects.Select(static name => new Lease(name))];
        Absent = new AbsentEffects(storage);
    }

    public AbsentEffects Absent { get; }

    public IKeyValueStorage Storage => _storage;

    /// <summary>The stored positions. A new effect needs none of the stored updates.</summary>
    public ImmutableArray<(UInt128 Hash, ulong Position)> Stored =>
        [.. _leases.Select(static lease => (lease.Stored?.Hash ?? 0, lease.Stored?.Position ?? ulong.MaxValue))];

    public Lease this[string effect] => _leases.Single(lease => lease.Name == effect);

    /// <exception cref="InvalidDataException">A value is damaged.</exception>
    public static async Task<Leases> ReadAsync(IKeyValueStorage storage, ImmutableArray<string> effects, CancellationToken stop)
    {
        var leases = new Leases(storage, effects);
        var notes = await storage.ListKeysAsync(CommonPrefix, stop).ConfigureAwait(false);
        var skips = notes.Where(static key => key.StartsWith(SkipPrefix, StringComparison.Ordinal));
        leases._skipped = [.. skips.Select(static key => key[SkipPrefix.Length..])];
        var absent = notes.Where(static key => key.StartsWith(CursorPrefix, StringComparison.Ordinal))
            .Select(static key => Uri.UnescapeDataString(key[CursorPrefix.Length..])).Except(effects);
        foreach (var lease in leases._leases.Concat(absent.Select(static name => new Lease(name))))
        {
            try
            {
                if (await storage.ReadValueAsync(KeyOf(CursorPrefix, lease), stop).ConfigureAwait(false) is { } cursor)
                    lease.Stored = lease.Cursor = EffectCursor.Read(cursor);
                if (effects.Contains(lease.Name)) await leases.Absent.NoteBackAsync(lease.Name, notes).ConfigureAwait(false);
                else leases._absentCursors[lease.Name] = lease.Cursor;

                // The room's previous instance may still delete a listed note.
                var gapKey = KeyOf(GapPrefix, lease);
                if (notes.Contains(gapKey) && await storage.ReadValueAsync(gapKey, stop).ConfigureAwait(false) is { } gap)
                    lease.Gap = EffectGap.Read(gap);
                var prefix = KeyOfDoubt(lease, call: "");
                foreach (var key in notes.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)))
                {
                    if (await storage.ReadValueAsync(key, stop).ConfigureAwait(false) is { } doubt)
                        lease.SetDoubt(key[prefix.Length..], EffectDoubt.Read(doubt));
                }
            }
            catch (WireFormatException damaged)
            {
                throw new InvalidDataException($"The cursor of the effect '{lease.Name}' is damaged. Restore a backup.", damaged);
            }
        }

        return leases;
    }

    /// <inheritdoc cref="AbsentEffects.ReviewAsync"/>
    public Task ReviewAbsentAsync(Func<string, EffectCursor, bool> isUnfinished, long now) =>
        Absent.ReviewAsync(_absentCursors, isUnfinished, now);

    public void BeginNewAt(EffectCursor present)
    {
        foreach (var lease in _leases.Where(static lease => lease.Stored is null)) lease.Cursor = present;
    }

    public void Advance(Lease lease, EffectCursor cursor)
    {
        lease.Cursor = cursor;
        _advanced.Writer.TryWrite(true);
    }

    /// <summary>Completes when a lease has advanced since the last call.</summary>
    public async Task WhenAdvancedAsync(CancellationToken stop) => await _advanced.Reader.ReadAsync(stop).ConfigureAwait(false);

    /// <summary>Stores the cursors that have changed. Only one call may run at a time.</summary>
    public async Task SaveAsync()
    {
        foreach (var lease in _leases)
        {
            var cursor = lease.Cursor;
            if (cursor == lease.Stored) continue;
            await _storage.WriteValueAsync(KeyOf(CursorPrefix, lease), cursor.ToBytes()).ConfigureAwait(false);
            lease.Stored = cursor;
        }
    }

    public async Task SetGapAsync(Lease lease, EffectGap? gap)
    {
        var key = KeyOf(GapPrefix, lease);
        if (gap is null) await _storage.DeleteValueAsync(key).ConfigureAwait(false);
        else await _storage.WriteValueAsync(key, gap.ToBytes()).ConfigureAwait(false);
        lease.Gap = gap;
    }

    public async Task SetDoubtAsync(Lease lease, string call, EffectDoubt? doubt)
    {
        var key = KeyOfDoubt(lease, call);
        if (doubt is null) await _storage.DeleteValueAsync(key).ConfigureAwait(false);
        else await _storage.WriteValueAsync(key, doubt.ToBytes()).ConfigureAwait(false);
        lease.SetDoubt(call, doubt);
    }

    public bool HasSkipped => !Volatile.Read(ref _skipped).IsEmpty;

    public bool IsSkipped(string key) => Volatile.Read(ref _skipped).Contains(key);

    /// <summary>Notes skipped work for good. A cursor cannot do that: it may move back, and does not stop inside a group.</summary>
    public async Task SkipAsync(string key)
    {
        await _storage.WriteValueAsync(SkipPrefix + key, ReadOnlyMemory<byte>.Empty).ConfigureAwait(false);
        ImmutableInterlocked.Update(ref _skipped, keys => keys.Add(key));
    }

    private static string KeyOfDoubt(Lease lease, string call) => $"{KeyOf(DoubtPrefix, lease)}/{call}";

    private static string KeyOf(string prefix, Lease lease) => prefix + Uri.EscapeDataString(lease.Name);
}
