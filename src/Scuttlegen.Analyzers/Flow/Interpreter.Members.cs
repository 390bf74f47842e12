using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Flow;

/// <content>Reads fields, properties, events and elements.</content>
internal sealed partial class Interpreter
{
    private Value ReadField(IFieldReferenceOperation reference, FlowState state)
    {
        var field = reference.Field;
        if (field.IsStatic)
            return _statics.ReadStatic(reference, BackingFields.PlaceOf(field));
        var instance = Eval(reference.Instance, state);
        // What was put there just now, as there was nothing.
        if (Memo.IsJustFilled(reference, _run.Bodies) && instance.Nodes is [var only]
            && state.Written(only, Slots.KeyOf(field)) is { } filled)
            return Value.Of(filled.Nodes.Where(static node => node.Kind == NodeKind.Fresh));
        _statics.NoteStaticRead(instance, BackingFields.PlaceOf(field), reference.Syntax);
        return _objects.ReadMember(instance, field, state);
    }

    private Value ReadProperty(IPropertyReferenceOperation reference, FlowState state)
    {
        var property = reference.Property;
        if (_run.Bodies.HasSource(property) && property.IsStatic && BackingFields.IsReadDirectly(property))
            return _statics.ReadStatic(reference, property);
        var receiver = Eval(reference.Instance, state);
        if (BackingFields.IsReadDirectly(property) && _run.Bodies.HasSource(property) && !property.IsAbstract)
        {
            _statics.NoteStaticRead(receiver, property, reference.Syntax);
            var value = _objects.ReadMember(receiver, property, state);
            return property is { IsVirtual: true } or { IsOverride: true } ? value.Or(
                Calls.CallMember(property.GetMethod, reference, receiver, reference.Instance, [], reference.Arguments, state)) : value;
        }

        if (!_run.Types.IsScalar(property.Type) && _run.IsDataElsewhere(property) && !receiver.Nodes.Any(IsOpaque))
            return _objects.ReadMember(receiver, property, state);

        var arguments = Calls.Arguments(reference.Arguments, state);
        _identities.NoteKey(reference, property, receiver, arguments, state);
        return property.GetMethod is null && property.OverriddenProperty is null
            ? Value.None
            : Calls.CallMember(Operations.GetterOf(property), reference, receiver, reference.Instance, arguments, reference.Arguments,
                state);

        // A library that has made an object may have filled it with copies.
        bool IsOpaque(Node node) =>
            node.Kind == NodeKind.Fresh && state.Written(node, Slots.KeyOf(property)) is null && state.OriginalsOf(node).IsNone;
    }

    private Value ReadEvent(IEventReferenceOperation reference, FlowState state)
    {
        Eval(reference.Instance, state);
        if (reference.Event.IsStatic && _run.Bodies.HasSource(reference.Event))
            _output.Report(EffectCategory.StaticRead, reference.Event, reference.Syntax);
        return Value.None;
    }

    private Value ReadElement(IArrayElementReferenceOperation element, FlowState state)
    {
        var array = Eval(element.ArrayReference, state);
        foreach (var index in element.Indices)
            Eval(index, state);
        if (IsRead(element) && !element.Indices.Any(IsRangeOperand))
            _orders.NotePosition(array, element.ArrayReference, element.Syntax, state);
        return state.Read(array, null).Or(element.Indices.Any(IsRangeOperand) ? array : Value.None);
    }

    private static bool IsRangeOperand(IOperation index) => index.Type is { Name: "Range", ContainingNamespace.Name: "System" };

    private Value ReadImplicitIndexer(IImplicitIndexerReferenceOperation indexer, FlowState state)
    {
        var instance = Eval(indexer.Instance, state);
        Eval(indexer.Argument, state);
        if (IsRead(indexer))
            _orders.NotePosition(instance, indexer.Instance, indexer.Syntax, state);
        return indexer.IndexerSymbol is IMethodSymbol ? instance : _objects.ElementsOf(instance, indexer.Instance.Type, state);
    }

    private static bool IsRead(IOperation reference) => reference.Parent switch
    {
        IAssignmentOperation assignment => assignment.Target != reference,
        IIncrementOrDecrementOperation => false,
        _ => true,
    };
}
