using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Usage;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>Follows a returned state back to the values that bring another <c>AccessControl</c> into it.</summary>
internal sealed class ForeignAccess(ReducerRule.Reading reading)
{
    private readonly HashSet<IOperation> _seen = [];

    /// <summary>The value is a state or an <c>AccessControl</c>, and so is each result.</summary>
    public List<IOperation> In(IOperation value, Frame frame)
    {
        if (!_seen.Add(value))
            return [];

        // As in 'next = next with { Access = board.Access }': the earlier values of the variable do not matter.
        if (AssignedTo(value, frame).LastOrDefault() is IWithOperation last && AccessIn(last.Initializer) is { } restored)
            return In(restored, frame);
        return [.. reading.SourcesOf(value, frame).SelectMany(source => InSource(source.Operation, source.Frame))];
    }

    private IEnumerable<IOperation> InSource(IOperation source, Frame frame) => source switch
    {
        IWithOperation copy => In(AccessIn(copy.Initializer) ?? copy.Operand, frame),
        IObjectCreationOperation creation => InCreation(creation, frame),
        IParameterReferenceOperation => AssignedTo(source, frame).SelectMany(value => In(value, frame)),
        IMemberReferenceOperation when IsOfStaticOrAction(source, frame) => [source],
        IInvocationOperation { Instance: null, Arguments.IsEmpty: true, TargetMethod.IsStatic: true } => [source],
        IDefaultValueOperation => [source],
        _ => [],
    };

    private bool IsOfStaticOrAction(IOperation value, Frame frame) => Variables.Resolve(value) switch
    {
        IMemberReferenceOperation { Instance: { } owner } => IsOfStaticOrAction(owner, frame),
        IMemberReferenceOperation or IParameterReferenceOperation => reading.RootsOf(value, frame) is Roots.Static or Roots.Action,
        _ => false,
    };

    private List<IOperation> InCreation(IObjectCreationOperation creation, Frame frame)
    {
        var given = AccessIn(creation.Initializer) ?? creation.Arguments
            .Select(static argument => argument.Value)
            .FirstOrDefault(static value => AccessReplacedRule.IsAccess(value.Type) || AccessReplacedRule.MemberOf(value.Type) is not null);
        return given is null ? [creation] : In(given, frame);
    }

    private static IOperation? AccessIn(IObjectOrCollectionInitializerOperation? initializer) => initializer?.Initializers
        .OfType<ISimpleAssignmentOperation>()
        .FirstOrDefault(static assignment => AccessReplacedRule.IsAccess(assignment.Target.Type))?.Value;

    private static IEnumerable<IOperation> AssignedTo(IOperation use, Frame frame) => Locals.NamedBy(use) is { } variable
        ? frame.Body.Operations.OfType<ISimpleAssignmentOperation>()
            .Where(assignment => assignment.Syntax.Span.End <= use.Syntax.SpanStart)
            .Where(assignment => SymbolEqualityComparer.Default.Equals(Locals.NamedBy(assignment.Target), variable))
            .Select(static assignment => assignment.Value)
        : [];
}
