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
public sealed class SummaryListTests : IDisposable
{
    private readonly CancellationTokenSource _signOut = new();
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
        await ChangeAsync(_all.Add("mill", "a"), selected: 0);
        Assert.Equal(["mill"], opened);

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

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_sign_out_empties_a_list_that_waits_for_its_next_attempt()
    {
        using var summaries = Bind();
        await ShowAsync(summaries, _all.Add("mill", "m"));
        _lists.Writer.Complete(new IOException("The disk is gone."));
        await Eventually.Holds(() => summaries.Failure is IOException);

        _lists = CreateChannel();
        _lists.Writer.Complete();
        await _signOut.CancelAsync();
        await Eventually.Holds(() => summaries.Count == 0);
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task The_open_room_is_the_one_that_tabs_show()
    {
        using var summaries = Bind();
        var opened = new List<string>();
        using var room = BindRoom(opened);
        var tabs = new TabControl
        {
            DataContext = summaries.OpenSelectedIn(room),
            ItemsSource = summaries,
            [!SelectingItemsControl.SelectedItemProperty] = new Binding("Selected"),
        };
        await ShowAsync(summaries, _all.Add("mill", "m").Add("yard", "b"));
        tabs.SelectedIndex = 1;
        await ShowAsync(summaries, _all.SetItem("mill", "n"));
        Assert.Equal((1, "mill"), (tabs.SelectedIndex, room.Name));

        await ShowAsync(summaries, _all.Remove("mill"));
        Assert.Equal(["yard", "mill", "yard"], opened);
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_combo_box_keeps_the_room_in_a_form_while_its_summary_changes_or_is_missing()
    {
        using var summaries = Bind();
        await ShowAsync(summaries, _all.Add("mill", "m").Add("yard", "b"));
        var form = new Order(1, Product: 1, Spare: null, Label: "mill").Edit();
        var box = new ComboBox
        {
            DataContext = form,
            ItemsSource = summaries,
            SelectedValueBinding = new Binding("Key"),
            [!SelectingItemsControl.SelectedValueProperty] = new Binding("Label"),
        };

        await ShowAsync(summaries, _all.SetItem("mill", "a"));
        Assert.Equal(("mill", false, 0), (form.Label, form.IsModified, box.SelectedIndex));
        await ShowAsync(summaries, _all.Remove("mill"));
        Assert.Equal(("mill", false, -1), (form.Label, form.IsModified, box.SelectedIndex));
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_handler_can_clear_the_room_in_a_form_unless_the_list_keeps_it()
    {
        using var summaries = Bind();
        await ShowAsync(summaries, _all.Add("mill", "m").Add("yard", "b"));
        var form = new Order(1, Product: 1, Spare: null, Label: "mill").Edit();
        summaries.KeepsFormValues = false;
        ((INotifyCollectionChanged)summaries).CollectionChanged += (_, _) => form.Label = null;

        await ShowAsync(summaries, _all.Remove("mill"));
        Assert.Equal((null, true), (form.Label, form.IsModified));

        form.Reset();
        summaries.KeepsFormValues = true;
        await ShowAsync(summaries, _all.Add("mill", "n"));
        Assert.Equal(("mill", false), (form.Label, form.IsModified));
    }

    [AvaloniaFact(Timeout = 60_000)]
    public async Task A_refusal_stays_while_the_next_attempt_waits_for_its_connection()
    {
        var shown = new List<string>();
        using var room = new BoundRoom<string>(
            (_, report, left) =>
            {
                if (shown is [_]) throw new UnauthorizedAccessException();
                report(new() { Delay = (Sync.SyncCause.None, "") });
                report(new() { Progress = 0.5 });
                return new TaskCompletionSource<RoomLease<Func<string>>>().Task.WaitAsync(left);
            },
            static (_, _) => Task.CompletedTask,
            _time);
        room.PropertyChanged += (_, change) =>
        {
            if (change.PropertyName == nameof(room.Placeholder)) shown.Add(room.Placeholder!.Message.Split(' ')[0]);
        };

        room.Name = "mill";
        _time.Advance(TimeSpan.FromMinutes(1));
        await Eventually.Holds(() => room.Placeholder?.Progress is not null);
        Assert.Equal(["Loading…", "This", "Loading:"], shown);
    }

    public void Dispose() => _signOut.Dispose();

    private static Channel<ImmutableSortedDictionary<string, string>> CreateChannel() =>
        Channel.CreateUnbounded<ImmutableSortedDictionary<string, string>>();

    private Comparer<string> Order() => Comparer<string>.Create((one, other) => _direction * string.CompareOrdinal(one, other));

    private BoundSummaries<string> Bind() => new(
        token => _lists.Reader.ReadAllAsync(token).Select(static all => new SummaryList<string>(all, IsComplete: true, Failure: null)),
        Order(),
        _time,
        _signOut.Token);

    private BoundRoom<string> BindRoom(List<string> opened) => new(
        (room, _, _) =>
        {
            opened.Add(room);
            throw new ObjectDisposedException(room);
        },
        static (_, _) => Task.CompletedTask,
        _time);

    private Task ShowAsync(BoundSummaries<string> summaries, ImmutableSortedDictionary<string, string> all)
    {
        _lists.Writer.TryWrite(_all = all);
        return Eventually.Holds(() => summaries.SequenceEqual(all.OrderBy(static room => room.Value, Order())));
    }
}
