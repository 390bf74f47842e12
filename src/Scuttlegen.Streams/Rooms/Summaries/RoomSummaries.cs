using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Threading.Channels;

namespace Scuttlegen.Rooms;

/// <summary>
/// The summaries of a device's rooms: see <see cref="RoomSet{TStore}.Summarize"/>. They include pending updates, and work offline. A room
/// is listed from its first sync until the device forgets it. Any thread may call the members.
/// </summary>
/// <typeparam name="TSummary">The summary of one room.</typeparam>
public sealed partial class RoomSummaries<TSummary>
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    private readonly Summarizer _summarizer;
    private readonly Reader _read;
    private readonly JsonTypeInfo<TSummary> _json;
    private readonly CancellationToken _stop;
    private readonly Lock _gate = new();

    // The last list and its JSON. Unchanged summaries stay the same objects.
    private ImmutableSortedDictionary<string, TSummary> _listed =
        ImmutableSortedDictionary.Create<string, TSummary>(StringComparer.Ordinal);
    private Dictionary<string, string> _texts = [];

    internal RoomSummaries(
        Summarizer summarizer,
        Reader read,
        JsonTypeInfo<TSummary> json,
        CancellationToken stop)
    {
        _summarizer = summarizer;
        _read = read;
        _json = json;
        _stop = stop;
    }

    /// <summary>Reads each room's JSON. With <paramref name="failed"/>, rooms that fail are noted there, and left out.</summary>
    internal delegate Task<Dictionary<string, string>> Reader(Dictionary<string, Exception>? failed, CancellationToken cancellationToken);

    /// <summary>
    /// Whether the last list had all rooms that the device held. If many arrive at once, their summaries follow later, also offline. These
    /// rooms can be opened already.
    /// </summary>
    public bool IsComplete { get; private set; }

    internal Func<bool> LacksRooms { get; init; } = null!;

    /// <summary>
    /// Lists the summaries by the names of their rooms. It opens only rooms whose summaries may be stale: after a crash or an upgrade.
    /// </summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="InvalidOperationException">The summary of a room fails, or is too long. The message names the room.</exception>
    /// <exception cref="JsonException">A summary cannot be read back. If its type has changed, change the version too.</exception>
    /// <exception cref="IOException">A storage cannot be opened.</exception>
    public async Task<ImmutableSortedDictionary<string, TSummary>> ListAsync(CancellationToken cancellationToken = default) =>
        (await ReadAsync(failed: null, cancellationToken).ConfigureAwait(false)).All;

    /// <summary>
    /// Lists the summaries now, and again when they have changed, here or in another tab. A slow reader gets only the newest list. The
    /// enumeration ends when the set is disposed or signed out.
    /// </summary>
    /// <inheritdoc cref="ListAsync" path="/param|/exception"/>
    public async IAsyncEnumerable<ImmutableSortedDictionary<string, TSummary>> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var list in FollowAsync(failed: null, cancellationToken).ConfigureAwait(false)) yield return list.All;
    }

    private async Task<SummaryList<TSummary>> ReadAsync(Dictionary<string, Exception>? failed, CancellationToken cancellationToken)
    {
        var lacked = LacksRooms();
        var texts = await _read(failed, cancellationToken).ConfigureAwait(false);
        lock (_gate)
        {
            IsComplete = !lacked && !LacksRooms();
            var listed = _listed.RemoveRange(_texts.Keys.Where(room => _texts[room] != texts.GetValueOrDefault(room)));
            foreach (var (room, text) in texts)
            {
                if (!listed.ContainsKey(room)) listed = listed.Add(room, JsonSerializer.Deserialize(text, _json)!);
            }

            _texts = texts;
            _listed = listed;
            return new(listed, IsComplete, failed?.Values.FirstOrDefault());
        }
    }

    private async IAsyncEnumerable<SummaryList<TSummary>> FollowAsync(
        Dictionary<string, Exception>? failed, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var news = Channel.CreateBounded<bool>(1);
        var time = _summarizer.Time;
        var retry = Task.CompletedTask;
        using var stopping = _stop.Register(Wake);
        _summarizer.Changed += Wake;
        try
        {
            for (SummaryList<TSummary>? last = null; ; await news.Reader.ReadAsync(cancellationToken).ConfigureAwait(false))
            {
                var start = time.GetTimestamp();
                var isRetry = retry.IsCompleted;
                if (isRetry) failed?.Clear();
                var listing = ReadAsync(failed, cancellationToken);

                // A set that stops closes its storage under the list.
                await ((Task)listing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (_stop.IsCancellationRequested) yield break;
                var list = await listing.ConfigureAwait(false);
                if (isRetry && list.Failure is not null) _ = WakeAfterAsync(retry = Task.Delay(RetryInterval, time, cancellationToken));

                // While thousands of rooms arrive, listing must leave most of the time to them.
                var pause = TimeSpan.FromSeconds(Math.Min(1, 4 * time.GetElapsedTime(start).TotalSeconds));
                if (list != last) yield return list;
                last = list;
                await Task.Delay(pause, time, cancellationToken).ConfigureAwait(false);
            }
        }
        finally
        {
            _summarizer.Changed -= Wake;
        }

        void Wake() => news.Writer.TryWrite(true);

        async Task WakeAfterAsync(Task pause)
        {
            await pause.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Wake();
        }
    }
}
