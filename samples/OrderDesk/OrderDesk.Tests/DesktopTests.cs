using System.Net;
using Avalonia;
using Avalonia.Automation;
using Avalonia.Controls;
using Avalonia.Headless;
using Avalonia.Headless.XUnit;
using Avalonia.Input;
using Avalonia.VisualTree;
using Microsoft.EntityFrameworkCore;
using OrderDesk.Desktop;
using OrderDesk.Tests;

[assembly: AvaloniaTestApplication(typeof(DesktopTests))]

namespace OrderDesk.Tests;

/// <summary>Uses the real window without a screen, with mouse and keyboard. The server listens on a port, and really stops.</summary>
public sealed class DesktopTests : IAsyncDisposable
{
    private readonly Company _company = new();
    private readonly int _port = Ports.Reserve();
    private MainViewModel? _model;
    private Window _window = null!;

    private string Laptop => Path.Combine(_company.Folder, "laptop");

    private IEnumerable<string?> Texts => Shown<TextBlock>().Select(block => block.Text);

    public static AppBuilder BuildAvaloniaApp() => App.BuildAvaloniaApp().UseHeadless(new() { UseHeadlessDrawing = false }).UseSkia();

    public async ValueTask DisposeAsync()
    {
        if (_model is not null) await _model.DisposeAsync();
        await _company.DisposeAsync();
    }

    [AvaloniaFact]
    public async Task A_rep_starts_offline_orders_and_edits_and_then_reads_the_verdicts()
    {
        await StartWindowAsync();
        await ClickAsync("Sales rep, north");
        await FindAsync("Signing in needs the server.");
        await StartServerAsync();
        await SignInAsync();
        await _company.StopAsync();

        await StartWindowAsync();
        await ClickAsync("Harbour Boatyard");
        await FindAsync("Offline");
        await OrderAsync(quantity: 450);
        await OrderAsync(quantity: 10);
        await ClickAsync("Details");
        await TypeAsync("Postcode", "2");
        await FindAsync("A postcode has four or five digits.");
        await ClickAsync("Save");
        await FindAsync("Not saved. A postcode");
        await TypeAsync("Postcode", "24235");
        await ClickAsync("Save");
        await FindAsync("3 changes wait for the office");

        // The selected order gets its number, and its neighbour leaves the list.
        await ClickAsync("Orders");
        await StartServerAsync();
        await FindAsync("Order 7");
        await FindAsync("The customer has only €1,941.20 of credit left.");
        await FindAsync("1 rejected");
        await FindAsync("10 × Hex bolts");
        Assert.Equal(7, Assert.IsType<Order>(Named<ListBox>("Orders")?.SelectedItem).Number);
        Assert.Equal(Boatyard, Assert.IsType<KeyValuePair<string, Overview>>(Named<ListBox>("Customers")?.SelectedItem).Key);
        await ClickAsync("Dismiss");
        await UntilAsync(() => !Shows("Rejected") && !Shows("1 rejected") && !Shows("1 change"));
        Assert.Equal("24235", (await _company.QueryAsync(db => db.Accounts.SingleAsync(a => a.Id == Boatyard, Soon))).Postcode);

        // A colleague's edit reaches the form, and leaves the rep's unsaved text alone.
        await ClickAsync("Details");
        await TypeAsync("Contact", "Ms Ahrens");
        await _company.QueryAsync(async db =>
        {
            (await db.Accounts.SingleAsync(account => account.Id == Boatyard, Soon)).City = "Laboe";
            return await db.SaveChangesAsync(Soon);
        });
        await UntilAsync(() => Named<TextBox>("City")?.Text == "Laboe");
        Assert.Equal("Ms Ahrens", Named<TextBox>("Contact")?.Text);
    }

    [AvaloniaFact]
    public async Task Unsent_work_is_kept_or_discarded_at_a_sign_out_as_the_rep_chooses()
    {
        await StartServerAsync();
        await StartWindowAsync();
        foreach (var (quantity, choice) in new[] { (1, "Discard it"), (2, "Keep it until I am back") })
        {
            await SignInAsync();
            await _company.StopAsync();
            await OrderAsync(quantity);
            await ClickAsync("Sign out");
            await ClickAsync(choice);
            await FindAsync("Take orders anywhere");
            await StartServerAsync();
        }

        await StartWindowAsync();
        await SignInAsync();
        await FindAsync("Order 7");
        Assert.Equal(9.80m, (await _company.QueryAsync(db => db.Orders.SingleAsync(order => order.Id >= 7, Soon))).Total);
    }

    private Task StartServerAsync() => Task.Run(() =>
    {
        _company.Server.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, _port));
        _company.Server.StartServer();
    });

    private async Task StartWindowAsync()
    {
        if (_model is not null)
        {
            _window.Close();
            await _model.DisposeAsync();
        }

        _model = new MainViewModel(new Device(new Uri($"http://127.0.0.1:{_port}"), Laptop));
        _window = new MainWindow { DataContext = _model };
        _window.Show();
    }

    private async Task SignInAsync()
    {
        await ClickAsync("Sales rep, north");
        await UntilAsync(() => Shows("Dockside") && Shows("Harbour") && Shows("Mill Lane") && Shows("Old Town"));
        await ClickAsync("Harbour Boatyard");
        await FindAsync("Ships");
        await UntilAsync(() => _model?.Desk?.Customer.Value?.Catalogue.All.Value.Count == _company.Products);
    }

    private async Task OrderAsync(int quantity)
    {
        await ClickAsync("New order");
        await TypeAsync("Search", "ZINC héx");
        await UntilAsync(() => Named<ListBox>("Products")?.ItemCount == 1);
        await ClickAsync("Hex bolts M8 x 20");
        await TypeAsync("Quantity", $"{quantity}");
        await ClickAsync("Add to basket");
        await ClickAsync("Place order");
        await FindAsync("Waits for the office");
        await FindAsync($"{quantity} × Hex bolts");
    }

    private async Task ClickAsync(string text)
    {
        var block = await FindAsync(text);
        var middle = block.TranslatePoint(new Rect(block.Bounds.Size).Center, _window)!.Value;
        _window.MouseDown(middle, MouseButton.Left);
        _window.MouseUp(middle, MouseButton.Left);
    }

    private async Task TypeAsync(string name, string text)
    {
        await UntilAsync(() => Named<Control>(name) is not null);
        var box = Named<Control>(name)!.GetSelfAndVisualDescendants().OfType<TextBox>().First();
        box.Focus();
        box.SelectAll();
        _window.KeyTextInput(text);
    }

    private async Task<TextBlock> FindAsync(string start)
    {
        TextBlock? found = null;
        await UntilAsync(() => (found = Find(start)) is not null);
        return found!;
    }

    private Task UntilAsync(Func<bool> condition) => Eventually.Holds(
        () =>
        {
            _window.UpdateLayout();
            return condition();
        },
        () => $"The window shows: {string.Join(" | ", Texts)}");

    private bool Shows(string start) => Find(start) is not null;

    private TextBlock? Find(string start) =>
        Shown<TextBlock>().FirstOrDefault(block =>
            block.IsEffectivelyEnabled && block.Text?.StartsWith(start, StringComparison.Ordinal) == true);

    private T? Named<T>(string name)
        where T : Control => Shown<T>().FirstOrDefault(control => AutomationProperties.GetName(control) == name);

    private IEnumerable<T> Shown<T>()
        where T : Control => _window.GetVisualDescendants().OfType<T>().Where(control => control.IsEffectivelyVisible);
}
