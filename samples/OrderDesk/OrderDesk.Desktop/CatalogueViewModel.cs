using CommunityToolkit.Mvvm.ComponentModel;
using Scuttlegen;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace OrderDesk.Desktop;

/// <summary>Sorts and searches the products in the user's culture.</summary>
public sealed partial class CatalogueViewModel : ObservableObject, IDisposable
{
    public CatalogueViewModel(CatalogueStore store)
    {
        var view = new TableView<Product>(product => product.Name) { SearchIn = product => $"{product.Name} {product.Id}" };
        Found = store.BindRows(catalogue => view.RowsOf(catalogue.Products, Search));
        All = store.Bind(catalogue => catalogue.Products);
        Status = store.Sync.Bind();
    }

    public BoundRows<Product> Found { get; }

    public BoundValue<Table<int, Product>> All { get; }

    public BoundValue<SyncStatus> Status { get; }

    [ObservableProperty] public partial string? Search { get; set; }

    public void Dispose()
    {
        Found.Dispose();
        All.Dispose();
        Status.Dispose();
    }

    partial void OnSearchChanged(string? value) => Found.Refresh();
}
