using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.AspNetCore.Components.Web.Virtualization;
using Scuttlegen.Tables;

namespace Scuttlegen.Blazor;

/// <summary>
/// Shows a range of a table, and renders only the rows that change:
/// <c>&lt;LiveRows Store="Store" Select="shop => shop.Products.ByName()" Context="product"&gt;@product.Name&lt;/LiveRows&gt;</c>.
/// </summary>
/// <typeparam name="TState">The state of the store.</typeparam>
/// <typeparam name="TRow">The row.</typeparam>
public sealed class LiveRows<TState, TRow> : LiveComponent<TState>
    where TRow : class, IRow<TRow>
{
    // Virtualize would take an edited row for one that was inserted above the window, and scroll.
    private static readonly EqualityComparer<TRow> ByKey =
        EqualityComparer<TRow>.Create(static (one, other) => Equals(TableCode.KeyOf(one!), TableCode.KeyOf(other!)));

    private RowRange<TRow> _shown = null!;
    private Virtualize<TRow>? _window;

    // The content may read fields of the surrounding component. So all rows render when that component does.
    private int _parentRenders;

    /// <summary>Returns the rows to show. It may use parameters and fields of the surrounding component.</summary>
    [Parameter]
    [EditorRequired]
    public Func<TState, RowRange<TRow>> Select { get; set; } = null!;

    /// <summary>The template for one row.</summary>
    [Parameter]
    public RenderFragment<TRow>? ChildContent { get; set; }

    /// <summary>
    /// The height of a row, in pixels. For a long list: <see cref="Virtualize{TItem}"/> then reads and renders only the visible rows.
    /// </summary>
    [Parameter]
    public float? ItemSize { get; set; }

    /// <summary>With <see cref="ItemSize"/>, the element that stands for the rows out of sight. In a table, use <c>tr</c>.</summary>
    [Parameter]
    public string SpacerElement { get; set; } = "div";

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        base.OnParametersSet();
        _parentRenders++;
    }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        _shown = Select(Store.State);
        if (ItemSize is not { } size)
        {
            _window = null;
            foreach (var row in _shown) AddRow(builder, row);
            return;
        }

        // This completes at once. Virtualize keeps an exception, and throws it when it renders.
        _ = _window?.RefreshDataAsync();
        builder.OpenComponent<Virtualize<TRow>>(4);
        builder.AddComponentParameter(5, nameof(Virtualize<>.ItemsProvider), new ItemsProviderDelegate<TRow>(Provide));
        builder.AddComponentParameter(6, nameof(Virtualize<>.ItemContent), new RenderFragment<TRow>(row => inner => AddRow(inner, row)));
        builder.AddComponentParameter(7, nameof(Virtualize<>.ItemSize), size);
        builder.AddComponentParameter(8, nameof(Virtualize<>.SpacerElement), SpacerElement);
        builder.AddComponentParameter(9, nameof(Virtualize<>.ItemComparer), ByKey);
        builder.AddComponentReferenceCapture(10, window => _window = (Virtualize<TRow>)window);
        builder.CloseComponent();
    }

    private protected override bool IsOutdated()
    {
        // Keep the newer range even if it is equal, so that the next comparison has few changes to look at.
        var older = _shown;
        _shown = Select(Store.State);
        return !_shown.Equals(older);
    }

    private ValueTask<ItemsProviderResult<TRow>> Provide(ItemsProviderRequest request) =>
        new(new ItemsProviderResult<TRow>(_shown.Skip(request.StartIndex).Take(request.Count), _shown.Count));

    private void AddRow(RenderTreeBuilder builder, TRow row)
    {
        builder.OpenComponent<RowView>(0);
        builder.SetKey(TableCode.KeyOf(row));
        builder.AddComponentParameter(1, nameof(RowView.Row), row);
        builder.AddComponentParameter(2, nameof(RowView.Content), ChildContent);
        builder.AddComponentParameter(3, nameof(RowView.ParentRenders), _parentRenders);
        builder.CloseComponent();
    }

    private sealed class RowView : ComponentBase
    {
        private TRow _rendered = null!;
        private int _renderedWith;

        [Parameter]
        public TRow Row { get; set; } = null!;

        [Parameter]
        public RenderFragment<TRow>? Content { get; set; }

        [Parameter]
        public int ParentRenders { get; set; }

        protected override bool ShouldRender() => _renderedWith != ParentRenders || !TableCode.AreSame(_rendered, Row);

        protected override void BuildRenderTree(RenderTreeBuilder builder)
        {
            _rendered = Row;
            _renderedWith = ParentRenders;
            builder.AddContent(0, Content, Row);
        }
    }
}
