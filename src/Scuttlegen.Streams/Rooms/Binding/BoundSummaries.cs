using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Collections.Specialized;
using System.ComponentModel;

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
    private KeyValuePair<string, TSummary>? _selected;
    private bool _isChanging;

    internal BoundSummaries(Watcher watch, IComparer<TSummary> order, TimeProvider time)
        : base(new Entries())
    {
        _order = order;
        _ = FollowAsync(watch, time, _disposal.Token);
    }

    internal delegate IAsyncEnumerable<ImmutableSortedDictionary<string, TSummary>> Watcher(CancellationToken cancellationToken);

    /// <summary>
    /// Raised when <see cref="Selected"/> is set to another room, or to none. Pass the name on to <see cref="BoundRoom{T}.Name"/>. It is
    /// not raised when the selected room leaves the list, so that the bound room can say why it has closed.
    /// </summary>
    public event EventHandler<string?>? RoomSelected;

    /// <summary>
    /// The selected item: bind a control's <c>SelectedItem</c> to it. A room stays selected while its summary changes or moves. This
    /// property becomes <see langword="null"/> when the room leaves the list.
    /// </summary>
    public KeyValuePair<string, TSummary>? Selected
    {
        get => _selected;
        set
        {
            // While the list changes, a control clears its selection.
            if (_isChanging || value?.Key == _selected?.Key) return;
            Select(value?.Key);
            RoomSelected?.Invoke(this, value?.Key);
        }
    }

    /// <summary>
    /// Why the summaries could not be read or shown, or else <see langword="null"/>. The list keeps its items meanwhile, and tries again at
    /// least once a minute.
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

    /// <summary>Stops following the summaries. The list no longer changes.</summary>
    public void Dispose() => _disposal.Cancel();

    private async Task FollowAsync(Watcher watch, TimeProvider time, CancellationToken disposal)
    {
        for (var pause = Retries.First; !disposal.IsCancellationRequested; pause = Retries.After(pause))
        {
            try
            {
                await foreach (var all in watch(disposal).ConfigureAwait(continueOnCapturedContext: true))
                {
                    disposal.ThrowIfCancellationRequested();
                    Show(all);
                    pause = Retries.First;
                }

                disposal.ThrowIfCancellationRequested();
                Show(ImmutableSortedDictionary<string, TSummary>.Empty);
                return;
            }
            catch (Exception failure)
            {
                var pausing = Task.Delay(pause, time, disposal);
                if (!disposal.IsCancellationRequested) Failure = failure;
                await pausing.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private void Show(ImmutableSortedDictionary<string, TSummary> all)
    {
        _isChanging = true;
        try
        {
            ((Entries)Items).Show([.. all.OrderBy(static entry => entry.Value, _order)]);
        }
        finally
        {
            _isChanging = false;
        }

        if (_selected is { Key: var room }) Select(room);
        Failure = null;
    }

    private void Select(string? room)
    {
        _selected = this.FirstOrDefault(entry => entry.Key == room) is { Key: not null } found ? found : null;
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
