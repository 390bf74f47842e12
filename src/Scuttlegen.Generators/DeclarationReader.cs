using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Outlines;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators;

/// <summary>The pipeline's first step: runs an extractor for each attribute, and keeps the models that an edit leaves alone.</summary>
internal sealed class DeclarationReader
{
    private static readonly string[] Methods =
        [Attributes.Reducer, Attributes.Guard, Attributes.Verifier, Attributes.Signer, Attributes.Admission, Attributes.Upcast];

    private readonly Outcomes<INamedTypeSymbol, ActionModel> _actions =
        new(Attributes.Action, ActionExtractor.Extract, OmissionExtractor.OfAction);

    private readonly Outcomes<INamedTypeSymbol, ActionModel> _presences =
        new(Attributes.Presence, ActionExtractor.ExtractPresence, OmissionExtractor.OfPresence);

    private readonly Outcomes<INamedTypeSymbol, ActionModel> _reasons =
        new(Attributes.Reason, ActionExtractor.ExtractReason, OmissionExtractor.OfReason);

    private readonly Outcomes<IMethodSymbol, ReducerModel> _reducers =
        new(Attributes.Reducer, ReducerExtractor.Extract, OmissionExtractor.OfMethod);

    private readonly Outcomes<INamedTypeSymbol, StoreModel> _stores =
        new(Attributes.Store, StoreExtractor.Extract, OmissionExtractor.OfStore);

    private readonly Outcomes<IMethodSymbol, GuardModel> _guards =
        new(Attributes.Guard, GuardExtractor.Extract, OmissionExtractor.OfMethod);

    private readonly Outcomes<IMethodSymbol, UpcastModel> _upcasts =
        new(Attributes.Upcast, UpcastExtractor.Extract, OmissionExtractor.OfMethod);

    private readonly Outcomes<INamedTypeSymbol, CrdtStateModel> _crdtStates =
        new(Attributes.CrdtState, CrdtStateExtractor.Extract, OmissionExtractor.OfCrdtState);

    private readonly Extractions<INamedTypeSymbol, StoreOutline> _storeOutlines = new(Attributes.Store, OutlineExtractor.OfStore);
    private readonly Extractions<IMethodSymbol, Omission> _migrations = new(Attributes.StateMigration, OmissionExtractor.OfMigration);
    private readonly Extractions<INamedTypeSymbol, RowModel> _rows = new(Attributes.Row, RowExtractor.Extract);

    private readonly Outcomes<IMethodSymbol, HookModel>[] _hooks =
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

    public Declarations Read(Compilation compilation, CancellationToken token)
    {
        List<Omission> methods = [.. _migrations.Of(compilation, token), .. OmissionExtractor.OfTopLevel(compilation, token)];
        List<Omission> actions = [];
        List<Omission> stores = [];
        List<Omission> crdtStates = [];
        return new Declarations(
            _actions.Of(compilation, actions, token),
            _presences.Of(compilation, actions, token).Concat(_reasons.Of(compilation, actions, token)).ToEquatableArray(),
            _reducers.Of(compilation, methods, token),
            _stores.Of(compilation, stores, token),
            new HookSet(
                _guards.Of(compilation, methods, token),
                _hooks.SelectMany(hooks => hooks.Of(compilation, methods, token)).ToEquatableArray(),
                _upcasts.Of(compilation, methods, token)),
            _crdtStates.Of(compilation, crdtStates, token),
            _rows.Of(compilation, token),
            _seenTypes.SelectMany(seen => seen.Of(compilation, token))
                .Concat(_seenMethods.SelectMany(seen => seen.Of(compilation, token)))
                .ToEquatableArray(),
            _storeOutlines.Of(compilation, token),

            // The arguments above have filled the lists.
            new OmissionSet(new(methods), new(actions), new(stores), new(crdtStates)));
    }

    private static Outcomes<IMethodSymbol, HookModel> Hooks(string attribute, HookRole role) => new(
        attribute,
        (symbol, compilation, problems) => HookExtractor.Extract(role, symbol, compilation, problems),
        OmissionExtractor.OfMethod);
}
