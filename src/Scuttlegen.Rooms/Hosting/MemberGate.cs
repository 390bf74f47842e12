using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Scuttlegen.Rooms;

/// <summary>Tells a room's authority whose updates it may decide: those of the keys that were checked a short time ago.</summary>
/// <param name="time">The clock.</param>
/// <param name="lifetime">How long a check holds.</param>
internal sealed class MemberGate(TimeProvider time, TimeSpan lifetime)
{
    private readonly ConcurrentDictionary<PeerId, Check> _checks = [];
    private readonly Channel<PeerId> _asked = Channel.CreateUnbounded<PeerId>();

    /// <summary>Whether the state was right for a key a short time ago. If not, asks for a check.</summary>
    public bool MayConfirm(PeerId key)
    {
        if (_checks.TryGetValue(key, out var check) && !check.IsOlderThan(lifetime, time)) return check.HasPassed;
        var next = new Check();
        if (check is null ? _checks.TryAdd(key, next) : _checks.TryUpdate(key, next, check)) Ask(key);
        return false;
    }

    /// <summary>Whether a key is being checked, or has a check that still holds.</summary>
    public bool HasCurrentCheck(PeerId key) => _checks.GetValueOrDefault(key)?.IsOlderThan(lifetime, time) == false;

    public void Ask(PeerId key) => _asked.Writer.TryWrite(key);

    public IAsyncEnumerable<PeerId> ReadAskedAsync(CancellationToken stop) => _asked.Reader.ReadAllAsync(stop);

    /// <summary>Holds a key's updates back until the result has passed.</summary>
    public Check Begin(PeerId key) => _checks[key] = new Check();

    public void Forget(PeerId key) => _checks.TryRemove(key, out _);

    internal sealed class Check
    {
        private const long Never = long.MinValue;
        private long _passedAt = Never;

        public bool HasPassed => Volatile.Read(ref _passedAt) != Never;

        public bool IsOlderThan(TimeSpan age, TimeProvider time) => HasPassed && time.GetElapsedTime(Volatile.Read(ref _passedAt)) > age;

        public void Pass(TimeProvider time) => Volatile.Write(ref _passedAt, time.GetTimestamp());
    }
}
