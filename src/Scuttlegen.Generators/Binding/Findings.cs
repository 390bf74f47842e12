using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Binding;

/// <summary>Everything that is wrong with the actions, reducers and stores of one compilation, by the symbol it is about.</summary>
internal sealed class Findings
{
    public static readonly Dictionary<string, DiagnosticDescriptor> ByRule = new(StringComparer.Ordinal)
    {
        [RuleIds.StoreWithoutReducers] = Descriptors.StoreWithoutReducers,
        [RuleIds.DuplicateReducer] = Descriptors.DuplicateReducer,
        [RuleIds.AmbiguousSlice] = Descriptors.AmbiguousSlice,
        [RuleIds.MissingInitialState] = Descriptors.MissingInitialState,
        [RuleIds.StateCannotBeCopied] = Descriptors.StateCannotBeCopied,
        [RuleIds.MemberIsGenerated] = Descriptors.MemberIsGenerated,
        [RuleIds.DuplicateKind] = Descriptors.DuplicateKind,
        [RuleIds.LocalActionOnGossipedState] = Descriptors.LocalActionOnGossipedState,
        [RuleIds.GossipedActionOnLocalSlice] = Descriptors.GossipedActionOnLocalSlice,
    };

    private static readonly ConditionalWeakTable<Compilation, Findings> Known = new();

    private readonly Compilation _compilation;
    private readonly Dictionary<ISymbol, List<Diagnostic>> _bySymbol = new(SymbolEqualityComparer.Default);
    private readonly List<(StoreModel Model, INamedTypeSymbol Symbol)> _stores = [];
    private readonly List<(ReducerModel Model, IMethodSymbol Symbol)> _reducers = [];
    private readonly Dictionary<string, (ActionFacts Facts, INamedTypeSymbol Symbol)> _actions = new(StringComparer.Ordinal);
    private readonly HashSet<string> _actionTypes = new(StringComparer.Ordinal) { "object" };
    private readonly List<IMethodSymbol> _renamed = [];
    private readonly List<DeclaredDraws> _draws = [];
    private readonly List<IPropertySymbol> _localSlices = [];
    private readonly List<IPropertySymbol> _editedTables = [];
    private readonly List<INamedTypeSymbol> _reasons = [];
    private readonly List<StoreBinding> _bindings = [];
    private readonly List<Outlines.Omission> _invalidReducers = [];
    private readonly KeptAnswers _kept;
    private readonly HookFindings _hooks;
    private bool _hasInvalidStore;

    private Findings(Compilation compilation)
    {
        _compilation = compilation;
        _kept = KeptAnswers.For(compilation);
        _hooks = new HookFindings(compilation, Add);
    }

    /// <summary>Those of a compilation, made once for all analyzers that ask.</summary>
    public static Findings For(Compilation compilation) => Known.GetValue(compilation, static key => Of(key));

    /// <summary>What the reducers and guards of the stores draw.</summary>
    public IReadOnlyList<DeclaredDraws> Draws => _draws;

    /// <summary>The stores whose class and state are sound.</summary>
    public IReadOnlyList<(StoreModel Model, INamedTypeSymbol Symbol)> DeclaredStores => _stores;

    /// <summary>The stores that are generated, with their actions.</summary>
    public IReadOnlyList<StoreBinding> Bindings => _bindings;

    /// <summary>The names of the stores that are generated.</summary>
    public HashSet<string> Stores { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether every store of the compilation is generated.</summary>
    public bool AreStoresSound =>
        !_hasInvalidStore && Stores.Count == _stores.Select(store => store.Model.StoreName).Distinct(StringComparer.Ordinal).Count();

    private static Findings Of(Compilation compilation)
    {
        var findings = new Findings(compilation);
        findings.Visit(compilation.Assembly.GlobalNamespace);
        findings.Bind();
        return findings;
    }

    public IReadOnlyList<Diagnostic> At(ISymbol symbol) => _bySymbol.TryGetValue(symbol, out var found) ? found : [];

    /// <summary>Whether a reducer or guard takes all actions of a base type or interface.</summary>
    public bool IsTaken(string supertype) => _reducers.Exists(reducer => reducer.Model.ActionType == supertype)
        || _hooks.Set.Guards.Concat(_stores.SelectMany(static store => store.Model.Brought.Guards))
            .Any(guard => guard.ActionType == supertype);

    private void Visit(INamespaceOrTypeSymbol container)
    {
        foreach (var member in MembersToVisit(container))
        {
            switch (member)
            {
                case INamedTypeSymbol type when !OwnOutput.Includes(type):
                    VisitType(type);
                    Visit(type);
                    break;
                case INamespaceSymbol space:
                    Visit(space);
                    break;
                case IPropertySymbol property:
                    if (Attributes.IsLocalSlice(property)) _localSlices.Add(property);
                    if (StoreTables.FindMark(property) is not null) _editedTables.Add(property);
                    break;
                case IMethodSymbol { MethodKind: MethodKind.Ordinary or MethodKind.ExplicitInterfaceImplementation } method:
                    _hooks.Visit(method);
                    if (_kept.Has(method, Attributes.DrawsAs)) _renamed.Add(method);
                    if (_kept.Has(method, Attributes.Reducer)) VisitReducer(method);
                    break;
            }
        }
    }

    // The compiler creates all members of a type when the first is asked for. Nested types are the exception.
    private ImmutableArray<ISymbol> MembersToVisit(INamespaceOrTypeSymbol container) =>
        container is INamedTypeSymbol type && !_kept.Ask(type, FindingOwners.HasMarkedMembers)
            ? ImmutableArray<ISymbol>.CastUp(type.GetTypeMembers())
            : container.GetMembers();

    private void VisitReducer(IMethodSymbol method)
    {
        if (_kept.Extract(method, ReducerExtractor.Extract, ReportingAt(method)) is { } reducer) _reducers.Add((reducer, method));
        else _invalidReducers.Add(Outlines.OmissionExtractor.OfMethod(method, _compilation, reason: ""));
    }

    private void VisitType(INamedTypeSymbol type)
    {
        if (_kept.Has(type, Attributes.Action)) _actionTypes.UnionWith(_kept.Ask(type, ActionExtractor.Supertypes));
        if (_kept.Has(type, Attributes.Action)
            && _kept.Extract(type, ActionExtractor.Extract, ReportingAt(type)) is { } action)
            _actions[action.Facts.Type] = (action.Facts, type);
        if (_kept.Has(type, Attributes.Presence)) _kept.Extract(type, ActionExtractor.ExtractPresence, ReportingAt(type));
        if (_kept.Has(type, Attributes.Reason))
        {
            _reasons.Add(type);
            _kept.Extract(type, ActionExtractor.ExtractReason, ReportingAt(type));
        }

        if (_kept.Has(type, Attributes.LocalAction))
        {
            var local = Attributes.Find(type, Attributes.LocalAction);
            if (_kept.Has(type, Attributes.Action))
                Add(type, Diagnostic.Create(Descriptors.LocalAndGossiped, Attributes.LocationOf(local), type.Name));
            else if (ActionExtractor.ExtractLocal(type, _compilation, ReportingAt(type)) is { } facts) _actions[facts.Type] = (facts, type);
        }

        if (_kept.Has(type, Attributes.CrdtState)) _kept.Extract(type, CrdtStateExtractor.Extract, ReportingAt(type));
        if (_kept.Has(type, Attributes.Row)) _kept.Extract(type, RowExtractor.Extract, ReportingAt(type));
        if (!_kept.Has(type, Attributes.Store)) return;
        var problems = new Problems(diagnostic => Add(FindingOwners.Of(diagnostic, type, _compilation), diagnostic));
        if (_kept.Extract(type, StoreExtractor.Extract, problems) is { } store) _stores.Add((store, type));
        else _hasInvalidStore = true;
    }

    private void Bind()
    {
        var facts = _actions.ToDictionary(a => a.Key, a => a.Value.Facts, StringComparer.Ordinal);
        var hooks = _hooks.Set;
        var upcasts = new Upcasts(hooks.Upcasts, facts);
        var versions = new VersionFindings(model => SymbolOf(model) ?? _hooks.SymbolOf(model), Add);
        foreach (var (store, symbol) in _stores)
        {
            var hasDuplicate = false;
            var binding = StoreBinder.Bind(store, _reducers.Select(r => r.Model), hooks, facts, problem =>
            {
                hasDuplicate |= problem.RuleId == RuleIds.DuplicateReducer;
                Report(problem, symbol);
            });
            if (binding is null) continue;
            Stores.Add(store.StoreName);
            _bindings.Add(binding);
            ISymbol OwnerOf(ActionFacts action) => _actions.TryGetValue(action.Type, out var own) ? own.Symbol : symbol;
            RightFindings.Report(binding, action => (ReportingAt(OwnerOf(action)), OwnerOf(action).Locations[0]));
            ValidationFindings.Report(binding, symbol, OwnerOf, Add);

            // The binding lacks one of two reducers that overlap. That is no gap.
            if (!hasDuplicate) versions.ReportGaps(binding);
            var draws = DeclaredDraws.Of(binding, model => SymbolOf(model) ?? _hooks.SymbolOf(model)).ToList();
            versions.ReportOtherDraws(draws, new Contract.DrawUses(_compilation).CanDraw);
            _draws.AddRange(draws);
        }

        ReasonFindings.Report(_reasons, _stores.FirstOrDefault().Symbol, _compilation, Add);
        DrawFindings.Report(_renamed, _draws, AreStoresSound && _stores.Count > 0, Add);
        foreach (var (reducer, method) in _reducers)
        {
            ReportIfUnclaimed(reducer, method);
            if (!reducer.IsWide || _actionTypes.Contains(reducer.ActionType) || reducer.ComesAlong) continue;
            ReportActionless(method);
        }

        // A store that is itself reported would make everything look unused.
        if (_hasInvalidStore) return;
        foreach (var (reducer, method) in _reducers) ReportIfUnused(reducer, method);
        var stores = _stores.ConvertAll(s => s.Model);
        HashSet<string> meant = [.. _invalidReducers.SelectMany(static reducer => reducer.Actions).Select(static action => action.Type)];
        _hooks.Bind(stores, _reducers.ConvertAll(r => r.Model), facts, upcasts, meant);
        foreach (var (reducer, _) in _reducers)
        {
            versions.ReportIfNotBegun(
                reducer, reducer.DisplayName, reducer.Versions, stores.Where(store => StoreBinder.Concerns(store, reducer)));
        }

        foreach (var guard in hooks.Guards)
            versions.ReportIfNotBegun(guard, guard.DisplayName, guard.Versions, stores.Where(store => HookBinder.Concerns(store, guard)));

        // A library of actions has no stores.
        if (_stores.Count == 0) return;
        foreach (var property in _localSlices) ReportIfMisplaced(property);
        foreach (var property in _editedTables) ReportIfNotEdited(property);
        var reduced = new HashSet<string>(
            _reducers.Select(r => r.Model.ActionType).Concat(hooks.Upcasts.Select(u => u.From)).Concat(meant), StringComparer.Ordinal);
        var wide = _reducers.Select(r => r.Model).Where(reducer => reducer.IsWide).ToList();
        foreach (var action in _actions)
        {
            if (!reduced.Contains(action.Key) && !wide.Exists(reducer => ReducedActions.IsOf(reducer, action.Value.Facts)))
                Add(action.Value.Symbol, Diagnostic.Create(Descriptors.ActionWithoutReducer, action.Value.Symbol.Locations.FirstOrDefault(), action.Value.Symbol.Name));
        }
    }

    private void ReportActionless(IMethodSymbol method)
    {
        var (parameter, type) = (method.Parameters[1], (INamedTypeSymbol)method.Parameters[1].Type);
        var canBeMarked = type is { TypeKind: TypeKind.Class, IsAbstract: false, Arity: 0 };
        var mark = canBeMarked ? "mark the type with [GossipAction] or [LocalAction], or " : "";
        Add(method, Diagnostic.Create(
            Descriptors.InvalidReducer, parameter.Locations.FirstOrDefault(), method.Name,
            $"no gossiped action of this project is a '{TypeNames.Short(type)}', the type of its parameter '{parameter.Name}'; "
            + $"{mark}derive the actions that it reduces from it"));
    }

    /// <summary>A property of a platform type says nothing of whose it is: what was written for one state must not reduce another.</summary>
    private void ReportIfUnclaimed(ReducerModel reducer, IMethodSymbol method)
    {
        if (!reducer.State.Assembly.IsPlatform) return;
        var states = _stores.Where(s => StoreBinder.Concerns(s.Model, reducer)).Select(s => s.Model.State.ShortName).Distinct(StringComparer.Ordinal)
            .OrderBy(name => name, StringComparer.Ordinal).Select(name => $"'{name}'").ToList();
        if (states.Count < 2) return;
        Add(method, Diagnostic.Create(
            Descriptors.UnclaimedReducer, method.Locations.FirstOrDefault(), reducer.DisplayName, reducer.State.ShortName, string.Join(", ", states)));
    }

    private void ReportIfMisplaced(IPropertySymbol property)
    {
        var state = TypeNames.InCode(property.ContainingType);
        if (_stores.Any(s => s.Model.State.Name == state && s.Model.Slices.Any(slice => slice.Name == property.Name))) return;
        Add(property.ContainingType, Diagnostic.Create(
            Descriptors.MisplacedLocalSlice, property.Locations.FirstOrDefault(), $"{property.ContainingType.Name}.{property.Name}"));
    }

    private void ReportIfNotEdited(IPropertySymbol property)
    {
        var isEdited = _stores.Exists(store => store.Model.Tables.Any(table => table.Slice == property.Name && table.Edits.Count > 0));
        if (isEdited) return;
        Add(property.ContainingType, Diagnostic.Create(
            Descriptors.InvalidTable, property.Locations.FirstOrDefault(), property.Name, "edited",
            $"[{StoreTables.FindMark(property)}] needs a Table that is a gossiped, settable member of a store's root state; "
            + "move it there, or write actions for it"));
    }

    private void ReportIfUnused(ReducerModel reducer, IMethodSymbol method)
    {
        if (reducer.ComesAlong || _stores.Any(s => StoreBinder.Concerns(s.Model, reducer))) return;
        if (reducer.Slice is null)
        {
            Add(method, Diagnostic.Create(Descriptors.ReducerWithoutStore, method.Locations.FirstOrDefault(), reducer.DisplayName, reducer.State.ShortName));
            return;
        }

        var attribute = Attributes.Find(method, Attributes.Reducer);
        Add(method, Diagnostic.Create(
            Descriptors.UnknownSlice, Attributes.LocationOf(attribute), reducer.Slice, reducer.State.ShortName, reducer.DisplayName));
    }

    private void Report(BindingProblem problem, INamedTypeSymbol store)
    {
        // A reducer that is another store's beyond doubt need not be this one's.
        if (problem is { RuleId: RuleIds.AmbiguousSlice, Subject: ReducerModel ambiguous } && _stores.Any(s => StoreBinder.Serves(s.Model, ambiguous))) return;

        if (problem.Subject is OwnMember own)
        {
            var member = StoreExtractor.OwnMembers(store).First(m => m.Model.Equals(own)).Symbol;
            Add(store, Diagnostic.Create(ByRule[problem.RuleId], member.Locations.FirstOrDefault(), problem.Arguments));
            return;
        }

        var arguments = problem.Arguments;
        if (problem is { RuleId: RuleIds.StoreWithoutReducers, Subject: StoreModel model })
        {
            // One whose action type no action has is reported itself.
            if (_reducers.Any(r => r.Model.IsWide && StoreBinder.Concerns(model, r.Model))) return;
            var states = model.Slices.Select(static slice => slice.Type.Name).Append(model.State.Name);
            if (_invalidReducers.Exists(reducer => reducer.Types.Intersect(states).Any())) return;
            arguments = [.. arguments, ReducersElsewhere.WayOut(model, _compilation)];
        }

        // A reducer that a type brought along is declared elsewhere: the store has it.
        var subject = (ISymbol?)SymbolOf(problem.Subject) ?? store;
        Add(subject, Diagnostic.Create(ByRule[problem.RuleId], subject.Locations.FirstOrDefault(), arguments));
    }

    private IMethodSymbol? SymbolOf(object reducer) => _reducers.Find(r => ReferenceEquals(r.Model, reducer)).Symbol;

    private Problems ReportingAt(ISymbol symbol) => new(diagnostic => Add(symbol, diagnostic));

    private void Add(ISymbol symbol, Diagnostic diagnostic)
    {
        if (!_bySymbol.TryGetValue(symbol, out var found)) _bySymbol.Add(symbol, found = []);

        // In an editor, types of other projects have source too. An analyzer that reports there fails.
        if (diagnostic.Location.SourceTree is { } tree && !_compilation.ContainsSyntaxTree(tree))
        {
            var rule = diagnostic.Descriptor;
            diagnostic = Diagnostic.Create(
                rule.Id, rule.Category, diagnostic.GetMessage(null), diagnostic.Severity, rule.DefaultSeverity, rule.IsEnabledByDefault,
                diagnostic.WarningLevel, rule.Title, rule.Description, rule.HelpLinkUri, symbol.Locations[0],
                customTags: rule.CustomTags, properties: diagnostic.Properties);
        }

        // Two stores of one state find the same.
        if (!found.Any(f => f.Equals(diagnostic))) found.Add(diagnostic);
    }
}
