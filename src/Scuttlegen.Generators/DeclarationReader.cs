using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators;

/// <summary>The pipeline's first step: runs an extractor for each attribute, and keeps the models that an edit leaves alone.</summary>
internal sealed class DeclarationReader
{
    private static readonly string[] Methods =
        [Attributes.Reducer, Attributes.Guard, Attributes.Verifier, Attributes.Signer, Attributes.Admission, Attributes.Upcast];

    private readonly Extractions<INamedTypeSymbol, ActionModel> _actions = new(Attributes.Action, ActionExtractor.Extract);
    private readonly Extractions<INamedTypeSymbol, ActionModel> _presences = new(Attributes.Presence, ActionExtractor.ExtractPresence);
    private readonly Extractions<INamedTypeSymbol, ActionModel> _reasons = new(Attributes.Reason, ActionExtractor.ExtractReason);
    private readonly Extractions<IMethodSymbol, ReducerModel> _reducers = new(Attributes.Reducer, ReducerExtractor.Extract);
    private readonly Extractions<INamedTypeSymbol, StoreModel> _stores = new(Attributes.Store, StoreExtractor.Extract);
    private readonly Extractions<IMethodSymbol, GuardModel> _guards = new(Attributes.Guard, GuardExtractor.Extract);
    private readonly Extractions<IMethodSymbol, UpcastModel> _upcasts = new(Attributes.Upcast, UpcastExtractor.Extract);
    private readonly Extractions<INamedTypeSymbol, CrdtStateModel> _crdtStates = new(Attributes.CrdtState, CrdtStateExtractor.Extract);
    private readonly Extractions<INamedTypeSymbol, RowModel> _rows = new(Attributes.Row, RowExtractor.Extract);

    private readonly Extractions<IMethodSymbol, HookModel>[] _hooks =
    [
        Hooks(Attributes.Verifier, HookRole.Verifier),
        Hooks(Attributes.Signer, HookRole.Signer),
        Hooks(Attributes.Admission, HookRole.Admission),
    ];

    private readonly Extractions<INamedTypeSymbol, SeenModel>[] _seenTypes =
    [
        new(Attributes.Action, SeenExtractor.OfType),
        new(Attributes.Presence, SeenExtractor.OfType),
        new(Attributes.Reason, SeenExtractor.OfType),
        new(Attributes.CrdtState, SeenExtractor.OfType),
        new(Attributes.Row, SeenExtractor.OfType),
        new(Attributes.Store, SeenExtractor.OfStore),
    ];

    private readonly Extractions<IMethodSymbol, SeenModel>[] _seenMethods =
        [.. Methods.Select(static attribute => new Extractions<IMethodSymbol, SeenModel>(attribute, SeenExtractor.OfMethod))];

    public Declarations Read(Compilation compilation, CancellationToken cancellationToken) => new(
        _actions.Of(compilation, cancellationToken),
        _presences.Of(compilation, cancellationToken).Concat(_reasons.Of(compilation, cancellationToken)).ToEquatableArray(),
        _reducers.Of(compilation, cancellationToken),
        _stores.Of(compilation, cancellationToken),
        new HookSet(
            _guards.Of(compilation, cancellationToken),
            _hooks.SelectMany(hooks => hooks.Of(compilation, cancellationToken)).ToEquatableArray(),
            _upcasts.Of(compilation, cancellationToken)),
        _crdtStates.Of(compilation, cancellationToken),
        _rows.Of(compilation, cancellationToken),
        _seenTypes.SelectMany(types => types.Of(compilation, cancellationToken))
            .Concat(_seenMethods.SelectMany(methods => methods.Of(compilation, cancellationToken)))
            .ToEquatableArray());

    private static Extractions<IMethodSymbol, HookModel> Hooks(string attribute, HookRole role) =>
        new(attribute, (symbol, compilation, problems) => HookExtractor.Extract(role, symbol, compilation, problems));
}
