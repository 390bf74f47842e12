using System.Collections.Specialized;
using System.Globalization;
using Avalonia.Headless.XUnit;
using Avalonia.Threading;
using Scuttlegen.Tables;
using Scuttlegen.Tests;

namespace Scuttlegen.Desktop.Tests;

/// <summary>The user switches the language of a window that has bound its values before.</summary>
public sealed class LanguageTests
{
    [AvaloniaFact(Timeout = 60_000)]
    public async Task Bound_values_and_lists_use_the_present_language_of_the_window()
    {
        var (english, german) = (new CultureInfo(""), new CultureInfo(""));
        await using var store = await ShopStore.OpenAsync(null, TestContext.Current.CancellationToken);
        CultureInfo.CurrentUICulture = english;
        using var isGerman = store.Bind(_ => CultureInfo.CurrentUICulture == german);
        using var rows = store.BindRows(static shop => shop.Products.ByName());
        CultureInfo? ofList = null;
        ((INotifyCollectionChanged)rows).CollectionChanged += (_, _) => ofList = CultureInfo.CurrentUICulture;

        var original = await SwitchAsync(german);
        store.Dispatch(new Product(1, "nut", []).PrepareAdd());
        await Eventually.Holds(() => ofList is not null);
        await SwitchAsync(original);

        Assert.Same(german, ofList);
        Assert.True(isGerman.Value);
    }

    /// <summary>Sets the language of the thread itself, as the handler of a click does. Returns the former one.</summary>
    private static DispatcherOperation<CultureInfo> SwitchAsync(CultureInfo language)
    {
        using var flow = ExecutionContext.SuppressFlow();
        return Dispatcher.UIThread.InvokeAsync(() =>
        {
            var former = CultureInfo.CurrentUICulture;
            CultureInfo.CurrentUICulture = language;
            return former;
        });
    }
}
