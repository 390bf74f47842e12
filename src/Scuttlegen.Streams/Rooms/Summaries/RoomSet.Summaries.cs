using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Rooms;

/// <content>Keeps a summary of each room.</content>
public sealed partial class RoomSet<TStore>
{
    /// <summary>
    /// Lets the device store a summary of each room, so that a list across rooms opens none. Call it once, before the set is first used.
    /// Summaries are not encrypted with room keys.
    /// </summary>
    /// <typeparam name="TSummary">The summary. Its JSON may have 65,536 characters.</typeparam>
    /// <param name="summarize">
    /// Reads the store's state, and its pending and rejected updates if needed. It runs on any thread, also after the store has closed.
    /// Its result is kept, so it must not depend on the clock or the language.
    /// </param>
    /// <param name="json">Writes and reads a summary. Take it from a <c>JsonSerializerContext</c>.</param>
    /// <param name="version">
    /// When this changes, each room is opened once more for its summary. By default, it changes with the assemblies of the function, the
    /// summary and the store.
    /// </param>
    /// <exception cref="InvalidOperationException">The set is in use, or has summaries already.</exception>
    public RoomSummaries<TSummary> Summarize<TSummary>(
        Func<TStore, TSummary> summarize, JsonTypeInfo<TSummary> json, string? version = null)
    {
        ArgumentNullException.ThrowIfNull(summarize);
        ArgumentNullException.ThrowIfNull(json);
        version ??= string.Concat(new[] { summarize.Method.Module, typeof(TSummary).Module, typeof(TStore).Module }
            .Distinct().Select(static module => $"{module.ModuleVersionId:n}"));
        lock (_gate)
        {
            if (_loading is not null || _rooms.Summarizer is not null)
                throw new InvalidOperationException("Call Summarize once, before the set or one of its kinds is first used.");
            _rooms.Summarizer = new Summarizer(ToJson, version, _indexOptions.TimeProvider, _logger);
            return new RoomSummaries<TSummary>(_rooms.Summarizer, ReadSummariesAsync, json, _stop.Token)
            {
                LacksRooms = () => _rooms.Loaded.Any(static room => room is { Store: null, Record.CopyVersion: not null }),
            };
        }

        string ToJson(IGossipStore store) => JsonSerializer.Serialize(summarize((TStore)store), json);
    }

    private async Task<Dictionary<string, string>> ReadSummariesAsync(
        Dictionary<string, Exception>? failed, CancellationToken cancellationToken)
    {
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        await _rooms.LoadMarksAsync(alsoOfOpenTabs: false).ConfigureAwait(false);
        await _rooms.LoadAsync(all: true).ConfigureAwait(false);
        var all = new Dictionary<string, string>();
        foreach (var room in _rooms.Loaded)
        {
            if (room.Record?.CopyVersion is not null) _background.Check(room.Name);

            // Each opening causes another list, so a room that keeps failing would be opened without end.
            if (failed?.ContainsKey(room.Name) == true && room.MustOpenForSummary) continue;
            try
            {
                if (await room.ReadSummaryAsync(cancellationToken).ConfigureAwait(false) is { Json: not "" and var json })
                    all[room.Name] = json;
                failed?.Remove(room.Name);
            }
            catch (Exception failure) when (failed is not null && failure is not (OperationCanceledException or ObjectDisposedException))
            {
                failed.TryAdd(room.Name, failure);
            }
        }

        return all;
    }
}
