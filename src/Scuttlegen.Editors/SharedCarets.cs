using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Scuttlegen.Crdt;
using Scuttlegen.Sync;

namespace Scuttlegen.Editors;

/// <summary>
/// Shows the selection of one box to others, and finds theirs. A box has a slot of presence only while it has the focus. All boxes of a
/// store share one more slot, through which they see the others.
/// </summary>
/// <param name="store">The store.</param>
/// <param name="logger">Gets a warning if the store has no slot left.</param>
internal sealed class SharedCarets(IGossipStore store, ILogger logger) : IDisposable
{
    private static readonly ConditionalWeakTable<IGossipStore, Viewer> Viewers = [];

    private readonly ulong _box = (ulong)Random.Shared.NextInt64();
    private Viewer? _viewer;
    private IDisposable? _subscription;
    private PresenceSlot<CaretPresence>? _own;
    private bool _hasWarned;

    // The last selection of each other box whose characters had arrived.
    private Dictionary<(PeerId Key, ulong Box), CaretPresence> _found = [];

    /// <summary>Begins to look for the selections of others. Call it once.</summary>
    /// <param name="changed">Called when they have changed.</param>
    public void Watch(Action changed)
    {
        _viewer = Viewers.GetOrCreateValue(store);
        lock (_viewer.Gate)
        {
            _viewer.Boxes++;
            _subscription = (_viewer.Slot ??= TryJoin(CaretPresence.None))?.SubscribeToOthers(_ => changed());
        }
    }

    public void Select(ReplicatedText text, Selection? selection)
    {
        // A text without characters has no name. The indices come from the browser, so check them.
        if (selection is not var (anchor, head) || text.Length == 0 || Math.Max((uint)anchor, (uint)head) > text.Length)
        {
            Hide();
            return;
        }

        // A range does not grow if somebody types at one of its ends. A caret stays behind the character that was typed last.
        var value = new CaretPresence(
            _box, text.AnchorAt(0), text.AnchorAt(anchor, sticksToPrevious: anchor >= head), text.AnchorAt(head, head >= anchor));
        if (_own is null) _own = TryJoin(value);
        else _own.Set(value);
    }

    public void Hide() => Interlocked.Exchange(ref _own, null)?.Dispose();

    public IReadOnlyList<Caret> Find(ReplicatedText text, Func<PeerId, string?>? nameOf, Func<PeerId, int>? hueOf)
    {
        var (carets, found) = (new List<Caret>(), new Dictionary<(PeerId, ulong), CaretPresence>());
        foreach (var (key, newest) in _viewer?.Slot?.Others ?? [])
        {
            // Presence is faster than updates. Until the characters of a selection have arrived, the former one stays.
            var value = IsIn(text, newest) ? newest : _found.GetValueOrDefault((key, newest.Box));
            if (value is null || value.Box == _box || !IsIn(text, value) || !found.TryAdd((key, value.Box), value)) continue;
            var (anchor, head) = (text.IndexOf(value.Anchor), text.IndexOf(value.Head));
            carets.Add(new Caret(anchor, head, nameOf?.Invoke(key), (hueOf ?? HueOf)(key), HashCode.Combine(value.Box, value.Head)));
        }

        _found = found;
        return carets;
    }

    public void Dispose()
    {
        _subscription?.Dispose();
        Hide();
        if (_viewer is null) return;
        lock (_viewer.Gate)
        {
            if (--_viewer.Boxes > 0) return;
            _viewer.Slot?.Dispose();
            _viewer.Slot = null;
        }
    }

    private static bool IsIn(ReplicatedText text, CaretPresence value) =>
        value.Text.Element is not null && text.IndexOf(value.Text) >= 0 && text.IndexOf(value.Anchor) >= 0 && text.IndexOf(value.Head) >= 0;

    /// <summary>The same colour on every peer.</summary>
    private static int HueOf(PeerId key)
    {
        Span<byte> bytes = stackalloc byte[PeerId.Size];
        key.CopyTo(bytes);
        return ((bytes[0] << 8) | bytes[1]) % 360;
    }

    // Typing must work even if there is no room for carets.
    private PresenceSlot<CaretPresence>? TryJoin(CaretPresence value)
    {
        try
        {
            return store.Join(value);
        }
        catch (InvalidOperationException full)
        {
            if (!Interlocked.Exchange(ref _hasWarned, true)) logger.CaretsNotShown(full.Message);
            return null;
        }
    }

    private sealed class Viewer
    {
        public Lock Gate { get; } = new();

        public PresenceSlot<CaretPresence>? Slot { get; set; }

        public int Boxes { get; set; }
    }
}
