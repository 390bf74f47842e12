using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Draws;

/// <summary>One call of a method: the contexts and names that its variables hold, and where its result goes.</summary>
/// <param name="method">The called method.</param>
/// <param name="caller">The scope of the call; <see langword="null"/> for the reducer or guard itself.</param>
/// <param name="site">The call.</param>
internal sealed class DrawScope(IMethodSymbol method, DrawScope? caller = null, IOperation? site = null)
{
    private readonly Dictionary<ISymbol, string?> _values = new(SymbolEqualityComparer.Default);

    /// <summary>The path of the context on which a member of an extension block is called.</summary>
    public string? Receiver { get; init; }

    public bool IsRecursive { get; set; }

    public static bool IsContext(ITypeSymbol? type) => (type as INamedTypeSymbol).Is(Attributes.Namespace, "ReplayContext");

    public void Set(ISymbol variable, string? value) => _values[variable] = value;

    public DrawScope? FindCallOf(IMethodSymbol other) =>
        SymbolEqualityComparer.Default.Equals(method, other) ? this : caller?.FindCallOf(other);

    /// <summary>The <see cref="DrawCall.Path"/> of a context; <see langword="null"/> for other values, and if it is unknown.</summary>
    public string? PathOf(IOperation? value) => IsContext(value?.Type) ? ValueOf(value) : null;

    /// <summary>The path of a context, or the text of a string; <see langword="null"/> if it is unknown.</summary>
    public string? ValueOf(IOperation? value) => value switch
    {
        { ConstantValue: { HasValue: true, Value: string text } } => text,
        IParameterReferenceOperation read => Find(read.Parameter),
        ILocalReferenceOperation read => Find(read.Local),
        IFieldReferenceOperation { Field: { IsStatic: true, IsReadOnly: true } name } => LiteralOf(name),
        IConversionOperation { Conversion.IsIdentity: true } conversion => ValueOf(conversion.Operand),
        IConditionalAccessInstanceOperation => ValueOf(TestedBefore(value)),
        IPropertyReferenceOperation { Arguments: [var name] } read when PathOf(read.Instance) is { } path => $"{path}/{NameOf(name.Value)}",
        IInterpolatedStringOperation text => string.Concat(text.Parts.Select(part => NameOf(part.ChildOperations.First()))),
        IBinaryOperation { Type.SpecialType: SpecialType.System_String } sum => NameOf(sum.LeftOperand) + NameOf(sum.RightOperand),
        _ => null,
    };

    /// <summary>The variables, members and parameters that a value goes to, the outermost first.</summary>
    public IEnumerable<string> TargetsOf(IOperation value)
    {
        var own = Ancestors(value).Select(TargetOf).Select(static target => target?.Name ?? "").Where(static name => name.Length > 0);
        return (caller?.TargetsOf(site!) ?? []).Concat(own.Reverse());
    }

    private static string? LiteralOf(IFieldSymbol name)
    {
        var declaration = name.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() as VariableDeclaratorSyntax;
        return (declaration?.Initializer?.Value as LiteralExpressionSyntax)?.Token.Value as string;
    }

    private string NameOf(IOperation name) => ValueOf(name) ?? DrawCall.Computed;

    private string? Find(ISymbol variable)
    {
        if (_values.TryGetValue(variable, out var value)) return value;
        if (variable.ContainingSymbol is INamedTypeSymbol && Receiver is not null) return Receiver;
        return caller?.Find(variable);
    }

    private static IOperation? TestedBefore(IOperation instance) => Ancestors(instance).OfType<IConditionalAccessOperation>()
        .FirstOrDefault(access => access.WhenNotNull.Descendants().Contains(instance))?.Operation;

    private static IEnumerable<IOperation> Ancestors(IOperation operation)
    {
        for (var parent = operation.Parent; parent is not null; parent = parent.Parent) yield return parent;
    }

    private static ISymbol? TargetOf(IOperation operation) => operation switch
    {
        IVariableDeclaratorOperation declarator => declarator.Symbol,
        IArgumentOperation argument => argument.Parameter,
        IAssignmentOperation assignment => VariableOf(assignment.Target),
        IExpressionStatementOperation { Operation: IInvocationOperation call } when !IsContext(call.Instance?.Type) =>
            VariableOf(call.Instance),
        _ => null,
    };

    private static ISymbol? VariableOf(IOperation? operation) => operation switch
    {
        ILocalReferenceOperation read => read.Local,
        IParameterReferenceOperation read => read.Parameter,
        IPropertyReferenceOperation { Property.IsIndexer: true } read => VariableOf(read.Instance),
        IMemberReferenceOperation read => read.Member,
        _ => null,
    };
}
