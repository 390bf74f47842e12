using System.ComponentModel.DataAnnotations;
using Bunit;
using Microsoft.AspNetCore.Components;
using Scuttlegen.Tables;

namespace Scuttlegen.Blazor.Tests.Tables;

/// <summary>Lists, a grid and a form that follow a table.</summary>
public sealed class TableViewTests : BunitContext, IAsyncLifetime
{
    private StockStore _store = null!;

    public TableViewTests() => DefaultWaitTimeout = TimeSpan.FromSeconds(30);

    public async ValueTask InitializeAsync()
    {
        _store = await StockStore.OpenAsync(null, Xunit.TestContext.Current.CancellationToken);
        _store.Dispatch(Enumerable.Range(0, 50).Select(static id => new Tool(id, $"t{id}", 10 + id).PrepareAdd()));
    }

    protected override async ValueTask DisposeAsyncCore()
    {
        await base.DisposeAsyncCore();
        await _store.DisposeAsync();
    }

    [Theory]
    [InlineData(null)]
    [InlineData(20f)]
    public void One_changed_row_renders_one_row_even_if_it_moves(float? itemSize)
    {
        var view = Show(itemSize);
        view.WaitForAssertion(() => Assert.Equal(50, view.FindAll("li").Count));
        view.Instance.Rendered.Clear();
        _store.Dispatch(_store.State.Tools[7].PreparePatch(new Tool(7, "cheap", 1)));
        view.WaitForAssertion(() => Assert.Equal("cheap", view.Find("li").TextContent));
        view.WaitForAssertion(() => Assert.Equal(["cheap", "t0"], view.FindAll("td").Select(static cell => cell.TextContent)));
        Assert.Equal([7], view.Instance.Rendered);
    }

    [Fact]
    public async Task An_edit_of_the_top_row_does_not_scroll_a_list_that_grows()
    {
        var view = Show(itemSize: 20f);
        view.WaitForAssertion(() => Assert.Equal(50, view.FindAll("li").Count));
        await view.InvokeAsync(() => ScrollTo(top: 500, height: 100));
        var top = _store.State.Tools.ByPrice().Single(tool => tool.Name == view.Find("li").TextContent);
        Assert.NotEqual(0, top.Id);

        _store.Dispatch([top.PreparePatch(top with { Name = "edited" }), new Tool(50, "last", 60).PrepareAdd()]);

        view.WaitForAssertion(() => Assert.NotEqual(top.Name, view.Find("li").TextContent));
        Assert.Equal("edited", view.Find("li").TextContent);
    }

    [Fact]
    public async Task An_open_form_validates_and_keeps_both_changes()
    {
        var view = Show(itemSize: null);
        await view.Find("#name").ChangeAsync("");
        _store.Dispatch(_store.State.Tools[0].PreparePatch(new Tool(0, "theirs", 3)));
        view.WaitForAssertion(() => Assert.Equal("3", view.Find("#price").GetAttribute("value")));
        Assert.Equal("Name it.", view.Find(".validation-message").TextContent);

        await view.Find("#name").ChangeAsync("mine");
        await view.Find("form").SubmitAsync();
        Assert.Equal(new Tool(0, "mine", 3), _store.State.Tools[0]);
    }

    // Calls what the script of Virtualize calls in a browser.
    private void ScrollTo(float top, float height)
    {
        var reference = JSInterop.Invocations["Blazor._internal.Virtualize.init"].Single().Arguments[0]!;
        var callbacks = reference.GetType().GetProperty("Value")!.GetValue(reference)!;
        var method = callbacks.GetType().GetMethod("OnSpacerBeforeVisible")!;
        method.Invoke(callbacks, [top, 50 * 20f, height, 0]);
    }

    private IRenderedComponent<StockView> Show(float? itemSize)
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        Renderer.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        return Render<StockView>(parameters => parameters.Add(view => view.Store, _store).Add(view => view.ItemSize, itemSize));
    }
}

[Row, SortedBy(nameof(Price))]
public sealed partial record Tool(int Id, [Required(ErrorMessage = "Name it.")] string Name, int Price);

public sealed record Stock([EditedBy(AccessRole.Writer)] Table<int, Tool> Tools);

[GossipStore(typeof(Stock))]
public sealed partial class StockStore;
