using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// Text that gets into no state. There are three kinds. Text that only gets into exceptions may differ, because a reducer that throws
/// changes nothing on any peer. Code that catches the exception and reads its message is reported there. Text that only gets into a log
/// may differ too; the call that logs it is reported. And of some text, the code only asks whether it is empty.
/// </summary>
internal static class UnseenText
{
    private const int MaxDepth = 3;

    /// <summary>The effects that change only how a text is written, not whether it is empty.</summary>
    private const EffectCategory Spelling =
        EffectCategory.Culture | EffectCategory.HashCode | EffectCategory.Environment | EffectCategory.StackTrace;

    private const EffectCategory Time = EffectCategory.Clock | EffectCategory.TimeZone;

    /// <summary>The effects that do no harm in the operation, because its result is only a part of such a text.</summary>
    public static EffectCategory HarmlessIn(IOperation operation, Compilation compilation) =>
        !Holds(operation, compilation) ? EffectCategory.Pure
        : GoesThere(operation, compilation, new Search(Depth: 0, MayBeAsked: false)) ? Spelling | Time
        : Spelling;

    /// <summary>Whether what the operation comes to is a part of such a text, and of nothing else.</summary>
    public static bool Holds(IOperation? operation, Compilation compilation) => operation is not null
        && GoesThere(operation, compilation, new Search(Depth: 0, MayBeAsked: true));

    /// <summary>Whether a text is looked up in a static cache, which makes it where it is missing. What is in there already shows in no
    /// such text.</summary>
    public static bool ComesFromCache(IOperation text, Bodies bodies) =>
        text is IInvocationOperation { IsVirtual: false, Type.SpecialType: SpecialType.System_String, TargetMethod: var method }
            && bodies.HasSource(method)
            && new Values.Body(bodies.Of(Dispatch.Normalize(method), CancellationToken.None)).Returned is { IsEmpty: false } returned
            && returned.All(static value => MemberUse.Strip(value) is IInvocationOperation { TargetMethod.Name: "GetOrAdd" } lookup
                && lookup.Instance is IFieldReferenceOperation { Field: { IsStatic: true, IsReadOnly: true } });

    private static bool GoesThere(IOperation operation, Compilation compilation, Search search)
    {
        if (ChangedBy(operation) is { } changed)
            return search.Depth < MaxDepth && IsUnseen(changed, operation, compilation, search.Deeper);
        var child = operation;
        for (var parent = operation.Parent; parent is not null; child = parent, parent = parent.Parent)
        {
            switch (parent)
            {
                case IArgumentOperation { Parent: IObjectCreationOperation { Type: { } created } } when IsException(created):
                    return !IsRead(created, compilation);
                // : base($"…")
                case IArgumentOperation { Parent: IInvocationOperation { TargetMethod: { MethodKind: MethodKind.Constructor,
                    ContainingType: var chained } } call } when IsException(chained):
                    return !IsRead(TypeAround(call) ?? chained, compilation);
                // ArgumentOutOfRangeException.ThrowIfNegative(value, $"…")
                case IArgumentOperation { Parent: IInvocationOperation { TargetMethod: { ReturnsVoid: true, ContainingType: var thrown } } }
                    when IsException(thrown) && !Bodies.For(compilation).IsOurs(thrown):
                    return true;
                case IArgumentOperation { Parent: IInvocationOperation { TargetMethod: var logging } } when IsLogging(logging):
                    return true;
                // new TakenException { Hint = $"…" }
                case ISimpleAssignmentOperation { Target: IMemberReferenceOperation { Member: { ContainingType: var holder } member },
                    Parent: IObjectOrCollectionInitializerOperation } when IsException(holder):
                    return !IsRead(holder, compilation, member.Name);
                case IArgumentOperation { Parent: IInvocationOperation { TargetMethod: { Name: nameof(string.IsNullOrEmpty) or nameof(string.IsNullOrWhiteSpace),
                    ContainingType.SpecialType: SpecialType.System_String } } }:
                    return search.MayBeAsked;
                case IConditionalAccessOperation access when access.WhenNotNull == child:
                    break;
                case IArgumentOperation { Parameter: { } parameter, Parent: IInvocationOperation call }
                    when Bodies.For(compilation).HasSource(call.TargetMethod):
                    return search.Depth < MaxDepth && IsTextual(parameter.Type) && IsUnseen(parameter, compilation, search.Deeper);
                case IArgumentOperation { Parent: IInvocationOperation appending } when BuilderOf(appending) is { } builder:
                    return search.Depth < MaxDepth && IsUnseen(builder, appending, compilation, search.Deeper);
                case IArgumentOperation { Parent: IInvocationOperation { Type: { } type } } when IsPart(type):
                case IInvocationOperation { Type: { } returned } call2 when call2.Instance == child && IsPart(returned)
                    && !Bodies.For(compilation).HasSource(call2.TargetMethod):
                // watch.Elapsed.TotalSeconds, DateTime.UtcNow - start
                case IPropertyReferenceOperation { Instance.Type: var owner, Arguments.IsEmpty: true } when IsTime(owner):
                case IBinaryOperation { OperatorKind: BinaryOperatorKind.Subtract, Type: var difference } when IsTime(difference):
                case IConditionalOperation { Type: not null } conditional when conditional.Condition != child:
                case IBinaryOperation { Type.SpecialType: SpecialType.System_String } or ICoalesceOperation or IConversionOperation
                    or IParenthesizedOperation or ISwitchExpressionArmOperation or ISwitchExpressionOperation:
                case IInterpolationOperation or IInterpolatedStringOperation or IInterpolatedStringAppendOperation
                    or IInterpolatedStringAdditionOperation or IInterpolatedStringHandlerCreationOperation:
                case IArrayInitializerOperation or IArrayCreationOperation or ICollectionExpressionOperation or ISpreadOperation:
                    break;
                // What a lambda returns, Select or Join goes on with.
                case IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation } }
                    or IBlockOperation { Parent: IAnonymousFunctionOperation } or IAnonymousFunctionOperation or IDelegateCreationOperation:
                    break;
                case IInvocationOperation when child is IArgumentOperation:
                    break;
                case IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } } when CanHoldPart(local):
                    return search.Depth < MaxDepth && IsUnseen(local, parent, compilation, search.Deeper);
                case ISimpleAssignmentOperation { Target: ILocalReferenceOperation { Local: var local } } assignment
                    when assignment.Value == child && assignment.Parent is IExpressionStatementOperation && CanHoldPart(local):
                    return search.Depth < MaxDepth && IsUnseen(local, parent, compilation, search.Deeper);
                default:
                    return false;
            }
        }

        return false;
    }

    private static bool IsLogging(IMethodSymbol method) => method.ReturnsVoid && method.ContainingNamespace.FullName() switch
    {
        "System" => method.ContainingType.Name is nameof(Console),
        "System.Diagnostics" => method.ContainingType.Name is "Debug" or "Trace",
        "Microsoft.Extensions.Logging" or "Serilog" or "NLog" => true,
        _ => false,
    };

    private static bool IsUnseen(ILocalSymbol local, IOperation within, Compilation compilation, Search search) =>
        AllGoThere(Locals.UsesOf(local, within), compilation, search);

    private static bool IsUnseen(IParameterSymbol parameter, Compilation compilation, Search search) =>
        parameter.ContainingSymbol is IMethodSymbol { IsVirtual: false, IsOverride: false, IsAbstract: false } method
        && AllGoThere(Bodies.For(compilation).Of(Dispatch.Normalize(method), CancellationToken.None).SelectMany(static root =>
            root.Descendants()).OfType<IParameterReferenceOperation>().Where(reference => reference.Parameter.Ordinal == parameter.Ordinal),
            compilation, search);

    private static bool AllGoThere(IEnumerable<IOperation> references, Compilation compilation, Search search)
    {
        var isUsed = false;
        foreach (var reference in references)
        {
            if (reference.Parent is ISimpleAssignmentOperation assignment && assignment.Target == reference)
                continue;
            if (ChangedBy(reference.Parent) is not null)
                continue;
            if (!GoesThere(reference, compilation, search))
                return false;
            isUsed = true;
        }

        return isUsed;
    }

    /// <summary>The variable whose <c>StringBuilder</c> the call appends to, or whose <c>Stopwatch</c> it starts or stops.</summary>
    private static ILocalSymbol? ChangedBy(IOperation? call) =>
        call is IInvocationOperation { TargetMethod.ReturnsVoid: true, Instance: ILocalReferenceOperation { Local: var watch } }
        && watch.Type.Name == "Stopwatch" ? watch : BuilderOf(call);

    /// <summary>The variable in which a <c>StringBuilder</c> grows by the call.</summary>
    private static ILocalSymbol? BuilderOf(IOperation? call)
    {
        if (call is not IInvocationOperation { TargetMethod: { ContainingType.Name: "StringBuilder", Name: not "ToString" }, Instance: { } receiver })
            return null;
        return receiver is ILocalReferenceOperation { Local: var local } ? local : BuilderOf(receiver);
    }

    private static ITypeSymbol? TypeAround(IOperation operation) =>
        operation.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>() is { } declaration
        ? operation.SemanticModel?.GetDeclaredSymbol(declaration) as ITypeSymbol : null;

    private static bool CanHoldPart(ILocalSymbol local) => local.Type.SpecialType == SpecialType.System_String || IsTime(local.Type);

    private static bool IsTime(ITypeSymbol? type) =>
        type is { Name: "Stopwatch" or nameof(DateTime) or nameof(DateTimeOffset) or nameof(TimeSpan), DeclaringSyntaxReferences: [] };

    private static bool IsTextual(ITypeSymbol type) => type.SpecialType is SpecialType.System_String or SpecialType.System_Object;

    // Text, or what is put together to text.
    private static bool IsPart(ITypeSymbol type) => type.SpecialType == SpecialType.System_String || FlowTypes.IsSequence(type);

    /// <summary>Whether the type is <see cref="Exception"/> or derives from it.</summary>
    public static bool IsException(ITypeSymbol? type) => Subtypes.Bases(type).Any(static current =>
        current is { Name: nameof(Exception), ContainingNamespace: { Name: nameof(System), ContainingNamespace.IsGlobalNamespace: true } });

    /// <summary>
    /// Whether the message of an exception of ours, or another member that tells it, is read where a reducer may get to. That of others is
    /// known to differ, and is reported where it is read.
    /// </summary>
    private static bool IsRead(ITypeSymbol exception, Compilation compilation, string member = nameof(Exception.Message)) =>
        Bodies.For(compilation).IsOurs(exception) && IsRead(exception, compilation, member, []);

    private static bool IsRead(ITypeSymbol exception, Compilation compilation, string member, HashSet<string> seen) =>
        seen.Add(member) && (ProjectSearch.Limit(compilation.SyntaxTrees.SelectMany(tree => Statics.NamesIn(tree, member)))?.Exists(name =>
        {
            if (name.Parent is AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } set && set.Left == name)
                return false;
            var model = Bodies.For(compilation).ModelOf(name.SyntaxTree);
            if (model.GetSymbolInfo(name).Symbol is not { ContainingType: var owner } || !IsException(owner)
                || !MayBe(exception, name.Parent is MemberAccessExpressionSyntax access ? model.GetTypeInfo(access.Expression).Type
                    : owner))
                return false;
            // An exception's own ToString, say, tells the message only to those who call it.
            var reader = model.GetEnclosingSymbol(name.SpanStart) as IMethodSymbol;
            return IsException(reader?.ContainingType) ? IsRead(exception, compilation, reader!.Name, seen) : !IsBeyondReducers(reader);
        }) ?? true);

    /// <summary>Whether reducers never call this method: they neither wait for asynchronous code, to which most handlers belong, nor start
    /// the program.</summary>
    private static bool IsBeyondReducers(IMethodSymbol? reader) =>
        reader is { IsAsync: true } or { ReturnType.Name: "Task" or "ValueTask" } or { IsStatic: true, Name: "Main" or "<Main>$" };

    private static bool MayBe(ITypeSymbol exception, ITypeSymbol? caught) =>
        caught is null || TypeReach.IsOrInherits(exception, caught) || TypeReach.IsOrInherits(caught, exception);

    /// <summary>How a text is being followed.</summary>
    /// <param name="Depth">Through how many variables and parameters it has passed.</param>
    /// <param name="MayBeAsked">Whether code may ask if the text is empty.</param>
    private readonly record struct Search(int Depth, bool MayBeAsked)
    {
        public Search Deeper => this with { Depth = Depth + 1 };
    }
}
