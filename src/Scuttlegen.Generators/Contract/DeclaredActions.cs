using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Contract;

/// <summary>The actions that a compilation declares.</summary>
internal sealed class DeclaredActions
{
    private readonly Dictionary<string, ActionModel> _byType = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<ActionModel>> _byKind = new(StringComparer.Ordinal);
    private readonly Dictionary<string, INamedTypeSymbol> _symbols = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Type, bool ForOldFormat), LayoutRoot> _layouts = new();
    private readonly HashSet<string> _kinds = new(StringComparer.Ordinal);
    private readonly List<(INamedTypeSymbol Owner, ActionModel Model)> _edits = [];

    private DeclaredActions(Compilation compilation) => Compilation = compilation;

    public Compilation Compilation { get; }

    /// <summary>By the name of their type; those that have no codec are not among them.</summary>
    public IReadOnlyDictionary<string, ActionModel> ByType => _byType;

    public static DeclaredActions Of(Compilation compilation, CancellationToken cancellation)
    {
        var actions = new DeclaredActions(compilation);
        foreach (var type in ProjectTypes.In(compilation))
        {
            cancellation.ThrowIfCancellationRequested();
            actions.Visit(type, KeptAnswers.For(compilation));
        }

        return actions;
    }

    /// <summary>The actions whose findings stand at a type.</summary>
    public IEnumerable<ActionModel> At(INamedTypeSymbol type) => _byType.TryGetValue(TypeNames.InText(type), out var action)
        ? [action]
        : _edits.Where(edit => SymbolEqualityComparer.Default.Equals(edit.Owner, type)).Select(static edit => edit.Model);

    /// <summary>Whether some action has the kind, be it one that has no codec while its author is typing.</summary>
    public bool Declare(string kind) => _kinds.Contains(kind);

    /// <summary>
    /// Of several actions of one kind with different layouts, the one that the kind's line in the contract is about;
    /// <see langword="null"/> if that is <paramref name="action"/>.
    /// </summary>
    public ActionModel? OwnerOfLine(ActionModel action, ContractLine? line)
    {
        var same = _byKind[action.Facts.Kind];
        if (same.Count == 1) return null;
        var layouts = same.Select(model => LayoutOf(model).AsRecorded()).Select(static layout => layout.Print(withTypeNames: false)
            + string.Concat(LayoutDetails.Of(layout).Select(static part => part.Place + part.Detail.Print(withTypeNames: false))));
        if (layouts.Distinct(StringComparer.Ordinal).Count() == 1) return null;
        var owner = same.Find(model => TypeNames.InContract(model.Facts.Type) == line?.Layout.Type)
            ?? same.OrderBy(model => model.Facts.Type, StringComparer.Ordinal).First();
        return owner == action ? null : owner;
    }

    /// <param name="action">The action.</param>
    /// <param name="forOldFormat">Whether the layout is compared with a file of format 1 or 2.</param>
    public LayoutRoot LayoutOf(ActionModel action, bool forOldFormat = false) => _layouts.GetOrAdd(
        (action.Facts.Type, forOldFormat),
        key => new LayoutRoot(TypeNames.InContract(key.Type), DeclaredLayout.Of(action, _symbols[key.Type], this, forOldFormat)));

    private void Add(ActionModel model, INamedTypeSymbol type)
    {
        _symbols[model.Facts.Type] = type;
        _byType[TypeNames.InContract(model.Facts.Type)] = model;
        if (!_byKind.TryGetValue(model.Facts.Kind, out var same)) _byKind.Add(model.Facts.Kind, same = []);
        same.Add(model);
    }

    /// <summary>Adds the edits of a store's tables. Findings about them stand at the row, or at the store if the row is elsewhere.</summary>
    private void AddEdits(INamedTypeSymbol store)
    {
        if (SeenExtractor.StateOf(store) is not { } state) return;
        foreach (var edit in StoreSymbols.SlicesOf(state, store, Compilation).SelectMany(StoreTables.EditsOf))
        {
            var kind = TableTypes.KindOf(edit)!;
            _kinds.Add(kind);
            if (ActionExtractor.LayOut(edit, kind, Compilation, Problems.Ignored) is not { } model || _symbols.ContainsKey(model.Facts.Type))
                continue;
            var row = TableTypes.RowOf(edit)!;
            Add(model, edit);
            _edits.Add((SymbolEqualityComparer.Default.Equals(row.ContainingAssembly, Compilation.Assembly) ? row : store, model));
        }
    }

    private void Visit(INamedTypeSymbol type, KeptAnswers kept)
    {
        if (kept.Has(type, Attributes.Action) || kept.Has(type, Attributes.Presence) || kept.Has(type, Attributes.Reason))
        {
            var model = kept.Extract(type, ActionExtractor.Extract, Problems.Ignored);
            if ((model?.Facts.Kind ?? ActionExtractor.KindOf(type, Problems.Ignored)) is { } kind) _kinds.Add(kind);
            if (model is not null) Add(model, type);
        }

        if (kept.Has(type, Attributes.Store)) AddEdits(type);
    }
}
