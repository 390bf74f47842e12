using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Objects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Applies the summary of a library's method to the objects of one call.</summary>
internal sealed class LibraryCall(
    Interpreter interpreter, MemberRun run, KnownObjects objects, Mutations mutations, ApiCall api, CallSummary summary, FlowState state)
{
    private const int StepsPerWrite = 8;

    private readonly SymbolFinder _names = run.Apis.Libraries.Objects.Names;
    private readonly Dictionary<IlObject, Value> _known = [];
    private readonly FlowState _before = state.Clone();

    /// <summary>Runs the callbacks, makes the stores, and returns the result.</summary>
    public Value Run()
    {
        run.Budget.Spend(StepsPerWrite * (summary.Stores.Length + summary.Changes.Length));
        foreach (var (address, value) in summary.Stores)
            Store(address, ValueOf(value));
        foreach (var (code, _) in summary.Callbacks)
            Invoke(code);
        var returnsScalar = run.Types.IsScalar(api.Method.ReturnType) && !api.Method.ReturnsByRef;
        return returnsScalar ? Value.None : ValueOf(summary.Result);
    }

    public void ReportChanges()
    {
        foreach (var change in summary.Changes.Where(Applies))
        {
            // Objects that come from a library's static fields have no node.
            if (change.Target.Kind == ObjectKind.Input && ValueOf(change.Target).IsNone)
                run.Note(LibraryUse.ChangesStatic);
            mutations.ChangeInLibrary(ValueOf(change.Target), EffectOf(change));
        }
    }

    private bool Applies(ObjectChange change)
    {
        if (change.Kind != ChangeKind.IfOverridden)
            return true;
        if (ValueOf(change.Target).IsMadeHere)
            return false;
        return _names.TypeOf(change.Type) is INamedTypeSymbol type && HasSubclassInSource(type);
    }

    private bool HasSubclassInSource(INamedTypeSymbol type) =>
        run.Context.Calls.Dispatch.TypesBelow(type.OriginalDefinition).Any(run.Bodies.IsOurs);

    private Effect EffectOf(ObjectChange change)
    {
        var isSeen = change.Kind == ChangeKind.Seen;
        var type = isSeen ? ChangedClassOf(change) : null;
        var owner = type ?? api.Member.ContainingType;
        var group = isSeen ? owner : api.Member;
        return new Effect(EffectCategory.InputMutation, api.Member, group, "", api.Operation.Syntax, isDoubtful: !isSeen)
        {
            Inside = change.Name == MemberNames.Of(api.Member) ? "" : " → " + change.Name,
            ChangedType = type,
        };
    }

    private ITypeSymbol? ChangedClassOf(ObjectChange change) =>
        _names.TypeOf(change.Type) is { IsReferenceType: true, SpecialType: not SpecialType.System_Array } changed
            ? changed.OriginalDefinition
            : null;

    private void Store(IlObject address, Value value)
    {
        var holder = address.Parent!;
        if (holder.Kind == ObjectKind.Place)
        {
            if (api.PlaceOf(ParameterOf(holder)) is { } place)
                interpreter.Assignments.AssignTo(place, value, null, api.Operation, state);
            return;
        }

        var holders = ValueOf(holder);
        var replaces = address.IsSingle && holders.Nodes is [{ IsFolded: false }];
        if (address.Key.Equals(IlField.Original))
            state.SetOriginals(holders.Nodes[0], value);
        else
            mutations.WriteMember(holders, KeyOf(address), value, state, replaces);
    }

    private Value Invoke(IlObject code)
    {
        var arguments = summary.Callbacks.First(one => one.Code == code).Arguments;
        return interpreter.Calls.Invoke(ValueOf(code), [.. arguments.Select(ValueOf)], api.Operation, state);
    }

    private Value ValueOf(ObjectSet set) => set.Aggregate(Value.None, (all, one) => all.Or(ValueOf(one)));

    private Value ValueOf(IlObject one)
    {
        if (_known.TryGetValue(one, out var known))
            return known;

        // A callback may get its own result.
        _known[one] = Value.None;
        var value = Translate(one);
        _known[one] = value;
        return value;
    }

    private Value Translate(IlObject one) => one.Kind switch
    {
        ObjectKind.Input => ArgumentOf(one),
        ObjectKind.Place => interpreter.Assignments.OwnersOf(PlaceOf(one), state),
        ObjectKind.Held => StateOf(one).Read(HoldersOf(one), KeyOf(one)),
        ObjectKind.Inside => StateOf(one).Inside(ValueOf(one.Parent!)),
        ObjectKind.Returned => Invoke(one.Parent!),
        ObjectKind.Address => ValueOf(one.Parent!),
        _ => Create(one),
    };

    private Value ArgumentOf(IlObject input) => IsReceiver(input) ? api.Receiver : api.ArgumentOf(ParameterOf(input));

    private IOperation? PlaceOf(IlObject input) => IsReceiver(input) ? api.Place : api.PlaceOf(ParameterOf(input));

    private Value Create(IlObject created)
    {
        var type = _names.TypeOf(created.Type) ?? run.Context.Compilation.ObjectType;
        var label = FormattableString.Invariant($"{api.Method.Name} {created.Id}");
        return Value.Of(objects.Make(api.Operation, state, type, label));
    }

    /// <summary>A helper's summary mixes deep objects with their contents. Only objects of the field's class can have the field.</summary>
    private Value HoldersOf(IlObject held)
    {
        var holders = ValueOf(held.Parent!);
        if (holders.Nodes.Length <= 1 || held.Key is not IlField field)
            return holders;
        if (_names.TypeOf(field.Owner) is not { IsReferenceType: true } owner)
            return holders;
        return Value.Of(holders.Nodes.Where(node => node.Path is null || mutations.MayBe(node.Path, owner)));
    }

    /// <summary>Paths name what the inputs held before the call. The results of callbacks did not exist then.</summary>
    private FlowState StateOf(IlObject path) => path switch
    {
        { Kind: ObjectKind.Returned } => state,
        { Parent: { } parent } => StateOf(parent),
        _ => _before,
    };

    private bool IsReceiver(IlObject input) => ParameterOf(input) < 0;

    private int ParameterOf(IlObject input) => (int)input.Key - (api.IsStatic ? 0 : 1);

    private ISymbol? KeyOf(IlObject part) =>
        part.Key is IlField { Owner.IsUnknown: false } field ? Slots.KeyOf(_names.MemberOf(field)) : null;
}
