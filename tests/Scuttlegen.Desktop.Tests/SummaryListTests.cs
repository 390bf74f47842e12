using System.Collections.Immutable;
using System.Collections.Specialized;
using System.Threading.Channels;
using Avalonia.Controls;
using Avalonia.Controls.Primitives;
using Avalonia.Data;
using Avalonia.Headless.XUnit;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Rooms;
using Scuttlegen.Tests;

namespace Scuttlegen.Desktop.Tests;

/// <summary>A list box shows the summaries of rooms. Here, a summary is a text.</summary>
public sealed class SummaryListTests
{
    private readonly FakeTimeProvider _time = new();
    private Channel<ImmutableSortedDictionary<string, string>> _lists = CreateChannel();
    private ImmutableSortedDictionary<string, string> _all = ImmutableSortedDictionary<string, string>.Empty;
    private int _direction = 1;

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_room_stays_selected_while_its_summary_changes_and_other_rooms_come_and_go()
    {
        using var summaries = Bind();
        var opened = new List<string>();
        using var room = BindRoom(opened);
        summaries.OpenSelectedIn(room);
        var list = new ListBox
        {
            DataContext = summaries,
            ItemsSource = summaries,
            [!SelectingItemsControl.SelectedItemProperty] = new Binding("Selected"),
        };
        var window = new Window { Content = list };
        window.Show();
        await ShowAsync(summaries, _all.Add("mill", "m").Add("yard", "b").Add("dock", "x"));
        list.SelectedIndex = 1;

        await ChangeAsync(_all.SetItem("mill", "n"), selected: 1);
        await ChangeAsync(_all.SetItem("mill", "a"), selected: 0);
        await ChangeAsync(_all.AddRange(ManyRooms()), selected: 300);
        await ChangeAsync(_all.RemoveRange(ManyRooms().Select(static each => each.Key)).SetItem("mill", "z"), selected: 2);
        await ChangeAsync(_all.Remove("mill"), selected: -1);
        Assert.Equal(["mill"], opened);

        // Each opening ends at once, as if the room had been deleted.
        await ChangeAsync(_all.Add("mill", "a"), selected: 0);
        Assert.Equal(["mill", "mill"], opened);

        room.Name = "yard";
        Assert.Equal(1, list.SelectedIndex);
        list.SelectedIndex = -1;
        Assert.Null(room.Name);
        window.Close();

        static IEnumerable<KeyValuePair<string, string>> ManyRooms() =>
            Enumerable.Range(0, 300).Select(static number => KeyValuePair.Create($"room {number}", $"{number}"));

        async Task ChangeAsync(ImmutableSortedDictionary<string, string> all, int selected)
        {
            await ShowAsync(summaries, all);
            Assert.Equal((selected, all.GetValueOrDefault("mill")), (list.SelectedIndex, summaries.Selected?.Value));
        }
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task One_changed_summary_leaves_the_other_items_alone_unless_the_order_has_changed()
    {
        using var summaries = Bind();
        await ShowAsync(summaries, _all.Add("mill", "m").Add("yard", "b").Add("dock", "x"));
        var changes = new List<NotifyCollectionChangedAction>();
        ((INotifyCollectionChanged)summaries).CollectionChanged += (_, change) => changes.Add(change.Action);

        await ShowAsync(summaries, _all.SetItem("yard", "y"));
        Assert.Equal([NotifyCollectionChangedAction.Remove, NotifyCollectionChangedAction.Add], changes);

        _direction = -1;
        await ShowAsync(summaries, _all);
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_failure_is_shown_beside_the_last_items_until_a_later_attempt_succeeds()
    {
        using var summaries = Bind();
        Assert.True(summaries.IsLoading);
        await ShowAsync(summaries, _all.Add("mill", "m"));
        Assert.False(summaries.IsLoading);

        _lists.Writer.Complete(new IOException("The disk is gone."));
        await Eventually.Holds(() => summaries.Failure is IOException);
        Assert.Equal("mill", Assert.Single(summaries).Key);

        _lists = CreateChannel();
        _time.Advance(TimeSpan.FromMinutes(1));
        await ShowAsync(summaries, _all.Add("yard", "b"));
        Assert.Null(summaries.Failure);

        // The summaries end at a sign-out.
        _lists.Writer.Complete();
        await Eventually.Holds(() => summaries.Count == 0);
    }

    private static Channel<ImmutableSortedDictionary<string, string>> CreateChannel() =>
        Channel.CreateUnbounded<ImmutableSortedDictionary<string, string>>();

    private Comparer<string> Order() => Comparer<string>.Create((one, other) => _direction * string.CompareOrdinal(one, other));

    private BoundSummaries<string> Bind() => new(token => _lists.Reader.ReadAllAsync(token), static () => true, Order(), _time);

    private BoundRoom<string> BindRoom(List<string> opened) => new(
        (room, _, _, _) =>
        {
            opened.Add(room);
            throw new ObjectDisposedException(room);
        },
        _time);

    private Task ShowAsync(BoundSummaries<string> summaries, ImmutableSortedDictionary<string, string> all)
    {
        _lists.Writer.TryWrite(_all = all);
        return Eventually.Holds(() => summaries.SequenceEqual(all.OrderBy(static room => room.Value, Order())));
    }
}
