using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;

namespace Scuttlegen.Blazor;

/// <summary>
/// Shows a part of a store's state, and shows it anew only when that part changes:
/// <c>&lt;LivePart Store="Store" Select="board => board.Cards.Count" Context="count"&gt;@count&lt;/LivePart&gt;</c>. Use it where the state
/// changes often or takes long to show.
/// </summary>
/// <typeparam name="TState">The state of the store.</typeparam>
/// <typeparam name="TPart">The part that is shown.</typeparam>
public sealed class LivePart<TState, TPart> : LiveComponent<TState>
{
    private TPart? _shown;

    /// <summary>
    /// Returns the part of a state that is shown. It may use parameters of the surrounding component. If it throws, the exception goes to
    /// the nearest error boundary.
    /// </summary>
    [Parameter]
    [EditorRequired]
    public Func<TState, TPart> Select { get; set; } = null!;

    /// <summary>What to show of the part.</summary>
    [Parameter]
    public RenderFragment<TPart>? ChildContent { get; set; }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        _shown = Select(Store.State);
        builder.AddContent(0, ChildContent, _shown);
    }

    private protected override bool IsOutdated() => !Tables.TableCode.IsSamePart(_shown, Select(Store.State));
}
