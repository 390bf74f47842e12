using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Collections.Specialized;
using System.ComponentModel;
using Scuttlegen.Tables;

namespace Scuttlegen.Rooms;

/// <summary>
/// The summaries of a device's rooms as an observable list, for <c>ItemsSource</c> in XAML: <c>summaries.Bind(site =&gt; site.Name)</c>.
/// The key of an item is the name of its room. The list changes on the thread of the user interface, and is emptied at a sign-out.
/// </summary>
/// <typeparam name="TSummary">The summary of one room.</typeparam>
public sealed class BoundSummaries<TSummary> : ReadOnlyObservableCollection<KeyValuePair<string, TSummary>>, IDisposable
{
    // A list control draws itself again faster than it handles more events.
    private const int MostSteps = 256;

    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1));

    private readonly CancellationTokenSource _disposal = new();
    private readonly IComparer<TSummary> _order;
    private Action<string?>? _open;
    private bool _isChanging;

    // The room that a control has selected by itself during a change.
    private string? _fallback;

    // The name of the selected room. It outlasts the room's item, because a room may be open before it is listed.
    private string? _room;

    internal BoundSummaries(Watcher watch, IComparer<TSummary> order, TimeProvider time, CancellationToken stop)
        : base(new Entries())
    {
        _order = order;
        _ = FollowAsync(watch, time, stop, _disposal.Token);
    }

    internal delegate IAsyncEnumerable<SummaryList<TSummary>> Watcher(CancellationToken cancellationToken);

    /// <summary>
    /// The selected item: bind a control's <c>SelectedItem</c> to it. A room stays selected while its summary changes or moves. This
    /// property is <see langword="null"/> while the selected room is not in the list.
    /// </summary>
    public KeyValuePair<string, TSummary>? Selected
    {
        get => this.FirstOrDefault(entry => entry.Key == _room) is { Key: not null } found ? found : null;
        set
        {
            // While the list changes, a control clears its selection, or selects its first item.
            if (_isChanging) _fallback = value?.Key;
            if (_isChanging || value?.Key == Selected?.Key) return;
            Select(value?.Key);
            _open?.Invoke(value?.Key);
        }
    }

    /// <summary>
    /// Whether the device has rooms that are not listed yet. After a new build, the first list may have to open each room.
    /// </summary>
    public bool IsLoading
    {
        get;
        private set
        {
            if (field == value) return;
            field = value;
            OnPropertyChanged(new PropertyChangedEventArgs(nameof(IsLoading)));
        }
    } = true;

    /// <summary>
    /// Why the summaries could not be read or shown, or else <see langword="null"/>. If one room fails, the list goes on without
    /// it. After other failures, the list keeps its items. It tries again at least once a minute.
    /// </summary>
    public Exception? Failure
    {
        get;
        private set
        {
            if (field == value) return;
            field = value;
            OnPropertyChanged(new PropertyChangedEventArgs(nameof(Failure)));
        }
    }

    /// <summary>
    /// Whether a form ignores a <see langword="null"/> that is written while this list changes. The choices and the default are those of
    /// <see cref="BoundRows{TRow}.KeepsFormValues"/>.
    /// </summary>
    public bool KeepsFormValues { get; set; } = true;

    /// <summary>
    /// Opens the selected room in a bound room. If your code sets the <see cref="BoundRoom{T}.Name"/> of that, the selection follows.
    /// </summary>
    /// <typeparam name="T">The view model of an open room.</typeparam>
    /// <param name="room">The bound room. Dispose of this list first.</param>
    /// <returns>This list.</returns>
    public BoundSummaries<TSummary> OpenSelectedIn<T>(BoundRoom<T> room)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(room);
        _open += name => room.Name = name;
        room.PropertyChanged += Follow;
        _disposal.Token.Register(() => room.PropertyChanged -= Follow);
        Select(room.Name);
        return this;

        void Follow(object? sender, PropertyChangedEventArgs change)
        {
            if (room.Name != _room) Select(room.Name);
        }
    }

    /// <summary>Stops following the summaries. The list no longer changes, and opens no room.</summary>
    public void Dispose()
    {
        _open = null;
        _disposal.Cancel();
    }

    private async Task FollowAsync(Watcher watch, TimeProvider time, CancellationToken stop, CancellationToken disposal)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop, disposal);
        for (var pause = Retries.First; !disposal.IsCancellationRequested; pause = Retries.After(pause))
        {
            // A sign-out ends one pause, so that the next attempt empties the list at once.
            var hasStopped = stop.IsCancellationRequested;
            try
            {
                await foreach (var list in watch(disposal).ConfigureAwait(continueOnCapturedContext: true))
                {
                    disposal.ThrowIfCancellationRequested();
                    Show(list);
                    pause = Retries.First;
                }

                disposal.ThrowIfCancellationRequested();
                Show(new(ImmutableSortedDictionary<string, TSummary>.Empty, IsComplete: true, Failure: null));
                return;
            }
            catch (Exception failure)
            {
                var pausing = Task.Delay(pause, time, hasStopped ? disposal : ending.Token);
                if (!disposal.IsCancellationRequested) Failure = failure;
                await pausing.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private void Show(SummaryList<TSummary> list)
    {
        var isUnselected = _room is null || (Selected is not null && !list.All.ContainsKey(_room));

        // A form may hold any part of a summary, which this class cannot look into. So forms keep all their values.
        var lookups = new LookupChange(static _ => true) { KeepsFormValues = KeepsFormValues };
        (_isChanging, _fallback) = (true, null);
        try
        {
            lookups.Run(() => ((Entries)Items).Show([.. list.All.OrderBy(static entry => entry.Value, _order)]));
        }
        finally
        {
            _isChanging = false;
            lookups.Reselect?.Invoke();
        }

        if (isUnselected && _fallback is { } room && list.All.TryGetValue(room, out var summary)) Selected = new(room, summary);
        else if (_room is not null) Select(_room);
        (Failure, IsLoading) = (list.Failure, !list.IsComplete);
    }

    private void Select(string? room)
    {
        _room = room;
        OnPropertyChanged(new PropertyChangedEventArgs(nameof(Selected)));
    }

    private sealed class Entries : ObservableCollection<KeyValuePair<string, TSummary>>
    {
        /// <summary>Unchanged entries keep their order. So it is enough to remove the others, and to insert the missing ones.</summary>
        public void Show(List<KeyValuePair<string, TSummary>> wanted)
        {
            var summaries = wanted.ToDictionary();
            var outdated = Enumerable.Range(0, Count).Where(index => !IsCurrent(this[index])).Reverse().ToList();
            var missing = wanted.Count - (Count - outdated.Count);
            if (outdated.Count + missing > MostSteps)
            {
                Reset(wanted);
                return;
            }

            outdated.ForEach(RemoveAt);
            foreach (var (index, entry) in wanted.Index())
            {
                if (index == Count || this[index].Key != entry.Key) Insert(index, entry);
            }

            // The order itself has changed, as with the user's language.
            if (Count != wanted.Count) Reset(wanted);

            bool IsCurrent(KeyValuePair<string, TSummary> entry) =>
                summaries.TryGetValue(entry.Key, out var summary) && IsSame(summary, entry.Value);
        }

        // An unchanged summary stays the same object. Equals may overlook a change that a user sees.
        private static bool IsSame(TSummary one, TSummary other) =>
            typeof(TSummary).IsValueType ? EqualityComparer<TSummary>.Default.Equals(one, other) : ReferenceEquals(one, other);

        private void Reset(List<KeyValuePair<string, TSummary>> wanted)
        {
            Items.Clear();
            wanted.ForEach(Items.Add);
            OnPropertyChanged(new PropertyChangedEventArgs(nameof(Count)));
            OnPropertyChanged(new PropertyChangedEventArgs("Item[]"));
            OnCollectionChanged(new NotifyCollectionChangedEventArgs(NotifyCollectionChangedAction.Reset));
        }
    }
}
