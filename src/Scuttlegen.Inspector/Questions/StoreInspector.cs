using System.Text.Json;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <summary>
/// Answers the page's questions about one store. Knows no transport: questions and answers are JSON. It only reads the store, except where
/// the page dispatches an action.
/// </summary>
internal sealed partial class StoreInspector : IDisposable
{
    private readonly StoreInspection _store;
    private readonly IInspectableStore _health;
    private readonly TimeProvider _time;
    private readonly ContractLayouts _layouts;
    private readonly HistoryWatch _watch;
    private readonly KeyStrokes _strokes;
    private readonly KnownCauses _causes = new();
    private readonly IDisposable _subscription;
    private readonly Lock _gate = new();

    // The filter that was asked for last.
    private FilteredPlaces? _filtered;
    private int _isFollowing;

    public StoreInspector(IInspectableStore store, TimeProvider time)
    {
        (_health, _store, _time) = (store, store.Inspect(), time);
        _layouts = new ContractLayouts(_store.Contract);
        _strokes = new KeyStrokes(_store, _layouts);
        _watch = new HistoryWatch(_store.GetHistory());

        // Note late updates when they arrive, also while no page is open. Never let the store's own loop wait for an answer to the page.
        _subscription = _store.Subscribe(() =>
        {
            if (Interlocked.Exchange(ref _isFollowing, 1) == 0) Task.Run(FollowInBackground);
        });
    }

    /// <summary>The store's name, with its room if it has one: a program may have a store open for each of several rooms.</summary>
    public string Name => _store.Room.Length == 0 ? _store.StoreName : $"{_store.StoreName} ({_store.Room})";

    public void Dispose() => _subscription.Dispose();

    /// <summary>Writes the answer to a question as the members of an object.</summary>
    public async ValueTask AnswerAsync(JsonElement question, Utf8JsonWriter json, CancellationToken cancellationToken)
    {
        var ask = question.FindString("ask");
        lock (_gate)
        {
            Follow();
            switch (ask)
            {
                case "store":
                    DescribeStore(json);
                    return;
                case "updates":
                    ListUpdates(question, json);
                    return;
                case "state":
                    ShowState(question, json);
                    return;
                case "peers":
                    ListPeers(json);
                    return;
                case "action":
                    ShowAction(question, json);
                    return;
                case "changes":
                    ShowChanges(question, json);
                    return;
                case "why":
                    FindReason(question, json);
                    return;
                case "outcome":
                    ShowOutcome(question, json);
                    return;
                case "find":
                    SearchState(question, json);
                    return;
                case "form":
                    DescribeForm(question, json);
                    return;
                case "test":
                    WriteTest(question, json);
                    return;
            }
        }

        if (ask != "dispatch") throw new FormatException($"The inspector does not know the question '{ask}'. Reload the page.");
        await DispatchAsync(question, json, cancellationToken).ConfigureAwait(false);
    }

    private void DescribeStore(Utf8JsonWriter json)
    {
        json.WriteString("name", Name);
        json.WriteString("peer", _store.PeerName);
        json.WriteString("self", _health.Source.ToString());
        json.WriteBoolean("hasKeyStrokes", !_strokes.AreAbsent);
        WriteNames("kinds", _store.Kinds);
        WriteNames("localKinds", _store.LocalKinds);
        WriteNames("slices", _store.Slices);

        void WriteNames(string name, IEnumerable<string> values)
        {
            json.WriteStartArray(name);
            foreach (var value in values) json.WriteStringValue(value);
            json.WriteEndArray();
        }
    }

    private void FollowInBackground()
    {
        Volatile.Write(ref _isFollowing, 0);
        lock (_gate) Follow();
    }

    private void Follow()
    {
        var same = _watch.Follow(_store.GetHistory(), _time.GetUtcNow());
        _filtered?.Forget(same);
        _causes.Forget(same);
    }
}
