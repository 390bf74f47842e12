using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Recognizes expressions that have the same value on every peer and at every time, and spells them for the wire contract. The text changes
/// if the value does. It does not change if a constant, a member or a type of the application gets another name.
/// </summary>
/// <param name="compilation">The compilation.</param>
/// <param name="readsBodies">Whether to follow <c>static T Name => …</c>. The generator may not: it does not notice edits there.</param>
internal sealed class FixedValues(Compilation compilation, bool readsBodies = false)
{
    /// <summary>The text of <see langword="null"/> and <see langword="default"/>.</summary>
    public const string Null = "null";

    /// <summary>How the text of a parameter of the constructor begins. Its position follows.</summary>
    public const string Parameter = "parameter(";

    private const string Empty = "empty";

    // Static members may refer to each other in a circle.
    private const int MaxSteps = 2000;
    private const int MaxDepth = 32;

    private int _steps;
    private int _depth;

    /// <summary>A value as a line of the contract has it after <c>=</c>.</summary>
    /// <param name="text">What this class has spelled.</param>
    /// <param name="isNullable">Whether the member may be null. Then only null is left out, and not zero.</param>
    public static string InContract(string text, bool isNullable)
    {
        if (text == Null || (!isNullable && (text == Empty || IsZero(text)))) return "";
        var isConstant = text[0] is '"' or '\''
            || (text != Empty && text.All(static c => char.IsLetterOrDigit(c) || c is '.' or '-' or '+'));
        return isConstant ? text : "'" + text.Replace("\\", "\\\\").Replace("'", "\\'") + "'";
    }

    public static bool IsZero(string text) => text is "0" or "false" or "'\\0'";

    public static bool IsNullable(ITypeSymbol type) => type.IsValueType
        ? type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T
        : type.NullableAnnotation != NullableAnnotation.NotAnnotated;

    public static string SpellConstant(object? value) => value switch
    {
        bool flag => flag ? "true" : "false",
        string text => SymbolDisplay.FormatLiteral(text, quote: true),
        char character => SymbolDisplay.FormatLiteral(character, quote: true),
        double number => SpellSpecial(number) ?? number.ToString("R", CultureInfo.InvariantCulture),
        float number => SpellSpecial(number) ?? number.ToString("R", CultureInfo.InvariantCulture),
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => Null,
    };

    /// <summary>The value of the expression if it is a constant, also one that is converted to a nullable type.</summary>
    public Optional<object?> ConstantOf(ExpressionSyntax expression)
    {
        var operation = Bind(expression);
        while (operation is IConversionOperation { ConstantValue.HasValue: false, OperatorMethod: null, Conversion.IsImplicit: true } cast)
            operation = cast.Operand;
        return operation?.ConstantValue ?? default;
    }

    /// <summary>The text of the expression; <see langword="null"/> if its value may differ from one peer or time to another.</summary>
    public string? Spell(ExpressionSyntax expression) => Spell(Bind(expression));

    private string? SpellStatic(ISymbol member)
    {
        if (IsOwn(member)) return ValueOf(member) is { } value ? Spell(value) : null;
        var type = member.ContainingType;
        if (!TypeNames.Assembly(type).IsPlatform && !TypeNames.IsOfScuttlegen(type)) return null;
        return member.Name switch
        {
            "Empty" when type.SpecialType == SpecialType.System_String => SpellConstant(""),
            "Empty" or "Zero" => Empty,
            "MinValue" when type.Name is "DateTime" or "DateTimeOffset" or "DateOnly" or "TimeOnly" => Empty,
            "MinValue" or "MaxValue" or "One" or "MinusOne" or "UnixEpoch" or "Ordinal" or "Initial" => $"{type.Name}.{member.Name}()",
            _ => null,
        };
    }

    /// <summary>The text of a part of the object that a static property or field holds.</summary>
    /// <param name="holder">The property or field.</param>
    /// <param name="path">The names of the members that lead to the part; none for the whole object.</param>
    public string? SpellPart(ISymbol holder, IReadOnlyList<string> path) =>
        path.Count == 0 ? SpellStatic(holder)
        : IsOwn(holder) && ValueOf(holder) is { } value && ++_steps < MaxDepth ? SpellPart(Bind(value), path)
        : null;

    private string? SpellPart(IOperation? operation, IReadOnlyList<string> path)
    {
        if (path.Count == 0) return Spell(operation);
        while (operation is IConversionOperation { OperatorMethod: null } conversion) operation = conversion.Operand;
        if (operation is IMemberReferenceOperation { Instance: null } other) return SpellPart(other.Member, path);
        return operation is IObjectCreationOperation creation && ShapeOf(creation) is { } shape
            && shape.Members.FirstOrDefault(candidate => candidate.Symbol.Name == path[0]) is { } member
                ? SpellMember(creation, shape, member, [.. path.Skip(1)])
                : null;
    }

    private static string? SpellSpecial(double value) => value switch
    {
        _ when double.IsNaN(value) => "NaN",
        double.PositiveInfinity => "PositiveInfinity",
        double.NegativeInfinity => "NegativeInfinity",
        0 when BitConverter.DoubleToInt64Bits(value) != 0 => "-0.0",
        _ => null,
    };

    // An editor sees the source of other projects, and a build does not. Both must come to the same result.
    private bool IsOwn(ISymbol symbol) => SymbolEqualityComparer.Default.Equals(symbol.ContainingAssembly, compilation.Assembly);

    private ExpressionSyntax? ValueOf(ISymbol member) => member switch
    {
        IFieldSymbol { IsReadOnly: true } => Initializers.Declared(member),
        IPropertySymbol { SetMethod: null } => Initializers.Declared(member)
            ?? (readsBodies ? member.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() as PropertyDeclarationSyntax : null)
                ?.ExpressionBody?.Expression,
        _ => null,
    };

    /// <summary>The operation of an expression, with the conversions to the type that it is assigned to.</summary>
    private IOperation? Bind(ExpressionSyntax expression)
    {
        var operation = expression switch
        {
            ParenthesizedExpressionSyntax inner => Bind(inner.Expression),
            PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } forgiven => Bind(forgiven.Operand),
            _ => compilation.GetSemanticModel(expression.SyntaxTree).GetOperation(expression),
        };
        while (operation?.Parent is IConversionOperation { IsImplicit: true } conversion) operation = conversion;
        return operation;
    }

    private string? Spell(IOperation? operation)
    {
        if (operation is null || ++_steps > MaxSteps || _depth == MaxDepth) return null;
        if (operation.ConstantValue.HasValue) return SpellConstant(operation.ConstantValue.Value);
        if (IsGeneratedEmpty(operation)) return Empty;
        _depth++;
        var text = operation switch
        {
            IDefaultValueOperation => Null,
            IConversionOperation conversion => SpellConversion(conversion),
            IFieldReferenceOperation { Instance: null } reference => SpellStatic(reference.Field),
            IPropertyReferenceOperation { Instance: null } reference => SpellStatic(reference.Property),
            IParameterReferenceOperation reference => $"{Parameter}{reference.Parameter.Ordinal.ToString(CultureInfo.InvariantCulture)})",
            ICollectionExpressionOperation collection => SpellItems(collection.Elements),
            IArrayCreationOperation { Initializer: { } items } => SpellItems(items.ElementValues),
            ITupleOperation tuple => SpellParts([.. tuple.Elements.Select(element => (Spell(element), element.Type))]),

            // Text that is joined with a number depends on the culture.
            IBinaryOperation { OperatorMethod: null } binary when IsPrimitive(binary.LeftOperand) && IsPrimitive(binary.RightOperand) =>
                SpellCall(binary.OperatorKind.ToString(), [binary.LeftOperand, binary.RightOperand]),
            IInvocationOperation call => SpellInvocation(call),
            IObjectCreationOperation creation => SpellCreation(creation),
            _ => null,
        };
        _depth--;
        return text;
    }

    private static bool IsPrimitive(IOperation operand) =>
        operand.Type is { SpecialType: >= SpecialType.System_Boolean and <= SpecialType.System_String };

    // The generator cannot see the member that it adds to a [CrdtState].
    private static bool IsGeneratedEmpty(IOperation operation) =>
        operation.Syntax is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Empty" } access
        && operation.SemanticModel?.GetSymbolInfo(access.Expression).Symbol is ITypeSymbol type && CrdtTypes.IsState(type);

    private string? SpellConversion(IConversionOperation conversion)
    {
        if (Spell(conversion.Operand) is not { } text) return null;
        if (conversion.OperatorMethod is { } method) return IsFixed(method) ? text : null;
        if (!conversion.Conversion.IsImplicit) return $"{conversion.Type?.Name}({text})";

        // The value of a union includes its case.
        var isCase = conversion.Type is { IsAbstract: true } union && !TypeNames.Assembly(union).IsPlatform
            && conversion.Operand.Type is { } type && !SymbolEqualityComparer.Default.Equals(type, union);
        return isCase && text != Null ? $"{conversion.Operand.Type!.Name}({text})" : text;
    }

    private string? SpellInvocation(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        var isFactory = method.ContainingNamespace.ToDisplayString() == "System.Collections.Immutable"
            || (method.ContainingType.SpecialType == SpecialType.System_Array && method.Name == "Empty");
        if (isFactory && call is { Instance: null, Arguments.IsEmpty: true }) return Empty;
        if (!isFactory && !(method.ContainingType.Is("System", "TimeSpan") && method.Name.StartsWith("From", StringComparison.Ordinal)))
            return null;
        var arguments = ArgumentsOf(call.Arguments);
        return SpellCall(method.Name, call.Instance is null ? arguments : [call.Instance, .. arguments]);
    }

    private string? SpellCreation(IObjectCreationOperation creation)
    {
        if (creation is { Constructor.IsImplicitlyDeclared: true, Type.IsValueType: true, Initializer: null }) return Empty;
        if (ShapeOf(creation) is { } shape)
            return SpellParts([.. shape.Members.Select(member => (SpellMember(creation, shape, member, []), (ITypeSymbol?)member.Type))]);
        return creation is { Constructor: { } constructor, Initializer: null } && IsFixed(constructor)
            ? SpellCall("new", ArgumentsOf(creation.Arguments))
            : null;
    }

    private ObjectShape? ShapeOf(IObjectCreationOperation creation) =>
        creation.Type is INamedTypeSymbol type && IsOwn(type) && new ObjectShape(type, type, compilation) is { Fault: null } shape
        && shape.Unsent.Count == 0 && SymbolEqualityComparer.Default.Equals(shape.Constructor, creation.Constructor)
        && creation.Initializer?.Initializers.All(static initializer => initializer is ISimpleAssignmentOperation) != false
            ? shape
            : null;

    private string? SpellMember(IObjectCreationOperation creation, ObjectShape shape, ShapeMember member, IReadOnlyList<string> path)
    {
        var assigned = creation.Initializer?.Initializers.Cast<ISimpleAssignmentOperation>()
            .FirstOrDefault(assignment => (assignment.Target as IMemberReferenceOperation)?.Member.Name == member.Symbol.Name);
        if (assigned is not null) return SpellPart(assigned.Value, path);
        if (member.Parameter is { } parameter)
            return SpellPart(creation.Arguments.FirstOrDefault(argument => argument.Parameter?.Ordinal == parameter.Ordinal)?.Value, path);
        if (!IsOwn(member.Symbol)) return null;
        return Initializers.Of(member, shape.Constructor, out var isHidden) is { } value ? SpellPart(Bind(value), path)
            : isHidden ? null
            : Null;
    }

    /// <summary>Whether a constructor or conversion of a scalar type depends on its arguments alone, and not on the time zone.</summary>
    private static bool IsFixed(IMethodSymbol method) =>
        ScalarTypes.Find(method.ContainingType) is not null
        && method.Parameters is not [{ Type.SpecialType: SpecialType.System_DateTime }];

    private static IOperation[] ArgumentsOf(IEnumerable<IArgumentOperation> arguments) =>
        [.. arguments.OrderBy(static argument => argument.Parameter?.Ordinal).Select(static argument => argument.Value)];

    private string? SpellItems(IReadOnlyList<IOperation> items) => items.Count == 0 ? Empty : SpellCall("items", items);

    private string? SpellCall(string name, IReadOnlyList<IOperation> arguments) => Join(name, [.. arguments.Select(Spell)]);

    /// <summary>Leaves out the zeros at the end, so that the text stays if a member without a value is appended to the type.</summary>
    private static string? SpellParts(List<(string? Text, ITypeSymbol? Type)> parts)
    {
        var count = 1 + parts.FindLastIndex(static part =>
            part.Text is null || InContract(part.Text, part.Type is null || IsNullable(part.Type)).Length > 0);
        return count == 0 ? Empty : Join("new", [.. parts.Take(count).Select(static part => part.Text)]);
    }

    private static string? Join(string name, List<string?> parts) => parts.Contains(null) ? null : $"{name}({string.Join(", ", parts)})";
}
