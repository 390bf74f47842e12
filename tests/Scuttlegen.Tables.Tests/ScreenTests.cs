using System.Collections.Immutable;
using System.Collections.Specialized;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Testing;
using Scuttlegen.Tests;

namespace Scuttlegen.Tables.Tests;

/// <summary>Forms, bound lists and subscribers show what the table holds.</summary>
public sealed class ScreenTests : IAsyncLifetime
{
    private static readonly Contact Ann = new(1, "ann@example.com", Barcode: "1");

    private ContactStore _store = null!;

    public async ValueTask InitializeAsync()
    {
        _store = await ContactStore.OpenAsync(null, TestContext.Current.CancellationToken);
        _store.Dispatch(Ann.PrepareAdd(), new Contact(2, Barcode: "2").PrepareAdd());
    }

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    public void A_cleared_optional_text_is_null()
    {
        foreach (var form in _store.State.Contacts.Select(static contact => contact.Edit()))
        {
            (form.Email, form.Barcode, form.Remark, form.Name) = ("", "", "", "");
            Assert.True(Validator.TryValidateObject(form, new(form), null, validateAllProperties: true));
            Assert.Null(_store.Save(form));
        }

        Assert.Equal(new Contact(1, Remark: "", Name: ""), _store.State.Contacts[1]);
    }

    [Fact]
    public async Task An_awaited_save_keeps_the_changes_that_the_user_makes_meanwhile()
    {
        var disk = new SlowStorage();
        await _store.DisposeAsync();
        _store = await ContactStore.OpenAsync(o => o with { StorageFactory = _ => disk }, TestContext.Current.CancellationToken);
        _store.Dispatch(Ann.PrepareAdd());
        var form = Ann.Edit();
        (form.Name, form.Remark) = ("Annie", "first");

        var saving = _store.SaveAsync(form, TestContext.Current.CancellationToken);
        form.Remark = "second";
        Assert.False(saving.IsCompleted);
        disk.Ready.SetResult();
        Assert.Null(await saving);
        Assert.Equal("{ Remark = second }", form.ToPatch().ToString());

        Assert.Null(await _store.SaveAsync(form, TestContext.Current.CancellationToken));
        Assert.Equal((Ann with { Name = "Annie", Remark = "second" }, false), (_store.State.Contacts[1], form.IsModified));
        form.Email = "ann";
        Assert.Equal("Contact.Email.EmailAddress", (await _store.SaveAsync(form, TestContext.Current.CancellationToken))?.DecidedBy);
        Assert.True(form.IsModified);
    }

    [Fact]
    public async Task A_store_without_an_authority_refuses_conditional_patches()
    {
        var form = Ann.Edit();
        form.Name = "Annie";
        Assert.Equal("Contact.NeedsAuthority", (await _store.SaveIfUnchangedAsync(form, TestContext.Current.CancellationToken))?.DecidedBy);
        _store.DispatchUnchecked(form.PreparePatchIfUnchanged());
        Assert.Equal(Ann, _store.State.Contacts[1]);
    }

    [Fact]
    public void A_refusal_names_row_member_and_rule_and_has_the_message_of_the_form()
    {
        CultureInfo.CurrentUICulture = new CultureInfo("de");
        var form = Ann.Edit();
        form.Email = "ann";
        var cause = _store.Save(form)!;
        Assert.Equal(new BrokenRule("Contact", "Email", "EmailAddress"), cause.As<BrokenRule>());
        Assert.Equal("E-Mail ist falsch", cause.As<BrokenRule>()!.GetMessage<Contact>());
        Assert.Null(cause.As<BrokenRule>()!.GetMessage<Product>());

        Assert.False(_store.CanDispatch(new Contact(3, Barcode: "2").PrepareAdd(), out var clash));
        Assert.Equal(new BrokenRule("Contact", "ByBarcode", "IsUnique"), clash.As<BrokenRule>());
        Assert.False(_store.CanDispatch(Ann.PrepareAdd(), out var taken));
        Assert.Null(taken.As<BrokenRule>());
    }

    [Fact]
    public void A_patch_writes_numbers_as_its_row_does()
    {
        var row = new Parcel(1, 9007199254740993, [2], Plain: 3, new(4));
        var patch = Patch<Parcel>.Between(new(1, 0, [], 0, new(0)), row);
        var json = JsonSerializer.Serialize(patch);
        Assert.EndsWith(json[1..], JsonSerializer.Serialize(row), StringComparison.Ordinal);
        Assert.Equal("""{"Tracking":"9007199254740993","Parts":["2"],"Plain":3,"Size":{"Grams":4}}""", json);
        Assert.Equal(patch, JsonSerializer.Deserialize<Patch<Parcel>>(json));
    }

    [Fact]
    public async Task Subscribers_hear_of_another_offset_or_scale()
    {
        using var row = _store.Bind(static book => book.Contacts.Find(1));
        using var pair = _store.Bind(static book => (book.Contacts[1].Id, book.Contacts[1].Credit));
        DateTimeOffset? heard = null;
        using var subscription = _store.Subscribe(static book => book.Contacts[1].Met, met => heard = met);
        _store.Dispatch(Ann.PreparePatch(Ann with { Met = Ann.Met.ToOffset(TimeSpan.FromHours(2)), Credit = 0.00m }));
        await Eventually.Holds(() => row.Value!.Met.Hour == 2 && pair.Value.Credit.Scale == 2 && heard?.Hour == 2);
    }

    [Fact]
    public void A_handler_may_refresh_the_list()
    {
        var (table, group) = (Samples.Products(0).Add(new(1, "a", Group: 0)).Add(new(2, "b", Group: 1)).Add(new(3, "c", Group: 1)), 0);
        using var rows = _store.BindRows(_ => table.ByGroup(group));
        ((INotifyCollectionChanged)rows).CollectionChanged += (_, _) =>
        {
            if (rows.Count > 0 || group++ > 0) return;
            rows.Refresh();
        };
        table = table.Remove(1);
        rows.Refresh();
        Assert.Equal([2, 3], rows.Select(static row => row.Id));
    }

    [Fact]
    public void A_handler_that_throws_keeps_no_row_from_the_list_or_from_other_handlers()
    {
        var (table, added) = (Samples.Products(0), 0);
        using var rows = _store.BindRows(_ => table.Rows);
        ((INotifyCollectionChanged)rows).CollectionChanged += static (_, _) => throw new InvalidOperationException();
        ((INotifyCollectionChanged)rows).CollectionChanged += (_, change) => added += change.NewItems!.Count;
        table = Samples.Products(3);
        Assert.Throws<InvalidOperationException>(rows.Refresh);
        Assert.Equal((3, 3), (rows.Count, added));
        rows.Refresh();
    }

    [Fact]
    public void Random_actions_are_the_same_with_generic_dispatch()
    {
        Assert.Equal(Failure<ContactStore>(), Failure<OverloadedContactStore>().Replace("Overloaded", "", StringComparison.Ordinal));

        static string Failure<TStore>()
            where TStore : Store<AddressBook>, Runtime.ITableSource<AddressBook> => Assert.Throws<SimulationException>(
                static () => Simulate.Store<TStore, AddressBook>(static book => book.Calls < 2 || book.Contacts.IsEmpty)).Message;
    }

    private sealed class SlowStorage : PlainStorage
    {
        public TaskCompletionSource Ready { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
        {
            await Ready.Task.WaitAsync(cancellationToken);
            await base.AppendAsync(batches, cancellationToken);
        }
    }
}

public static class ContactTexts
{
    public static string Wrong => CultureInfo.CurrentUICulture.Name == "de" ? "{0} ist falsch" : "{0} is wrong";
}

[Row, SortedBy(nameof(Barcode), IsUnique = true)]
public sealed partial record Contact(
    int Id,
    [Display(Name = "E-Mail")]
    [EmailAddress(ErrorMessageResourceType = typeof(ContactTexts), ErrorMessageResourceName = nameof(ContactTexts.Wrong))]
    string? Email = null,
    string? Barcode = null,
    [property: DisplayFormat(ConvertEmptyStringToNull = false)] string? Remark = null,
    string Name = "Ann",
    DateTimeOffset Met = default,
    decimal Credit = 0);

[GossipAction]
public sealed partial record Called(int Id);

public sealed record AddressBook([EditedBy(AccessRole.Writer)] Table<int, Contact> Contacts, int Calls = 0)
{
    [Reducer]
    public static AddressBook Apply(AddressBook book, Called action) => book with { Calls = unchecked(book.Calls + 1) };
}

[GossipStore(typeof(AddressBook), Name = "book")]
public sealed partial class ContactStore;

[GossipStore(typeof(AddressBook), Name = "book")]
public sealed partial class OverloadedContactStore;

public sealed record Weight(int Grams);

[Row, JsonNumberHandling(JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)]
public sealed partial record Parcel(
    int Id, long Tracking, ImmutableList<int> Parts, [property: JsonNumberHandling(JsonNumberHandling.Strict)] int Plain, Weight Size);
