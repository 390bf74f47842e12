using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Layouts;

/// <summary>The kinds in a project's shipped wire contract. The build checks their layouts, so storages need no record of them.</summary>
internal sealed record ShippedKinds(EquatableArray<string> Kinds)
{
    public static IncrementalValueProvider<ShippedKinds> Of(IncrementalGeneratorInitializationContext context) =>
        context.AdditionalTextsProvider.Collect().Select(static (files, cancellation) =>
        {
            var lines = WireContract.Of(files, cancellation)?.Shipped?.Lines ?? [];
            return new ShippedKinds(lines.Where(static line => !line.IsRemoved).Select(static line => line.Kind).ToEquatableArray());
        });

    public ActionModel Apply(ActionModel action) => Kinds.Contains(action.Facts.Kind) ? action with { RecordedLayout = null } : action;

    public StoreBinding Apply(StoreBinding store) => store with { Kinds = store.Kinds.ConvertAll(Apply) };

    private KindBinding Apply(KindBinding kind) => kind.Action.LayoutOfEdit is not null && Kinds.Contains(kind.Action.Kind)
        ? kind with { Action = kind.Action with { LayoutOfEdit = null } }
        : kind;
}
