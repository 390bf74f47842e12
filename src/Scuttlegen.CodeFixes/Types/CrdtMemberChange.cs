using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives a member the type of a CRDT, and rewrites its reads and writes.</summary>
internal sealed class CrdtMemberChange(
    CrdtChoice choice, IPropertySymbol property, SyntaxNode declaration, SemanticModel declared, CancellationToken cancellation)
{
    private readonly ContextRoute _route = new(declared.Compilation, cancellation);
    private readonly List<NodeEdit> _edits = [];
    private readonly List<(ExpressionSyntax Value, SemanticModel Model)> _values = [];
    private readonly List<ExpressionSyntax> _reads = [];
    private readonly HashSet<SyntaxNode> _writers = [];
    private readonly HashSet<string> _initialValues = [];

    /// <summary>The change; <see langword="null"/> if the CRDT cannot do all that the code does with the member.</summary>
    public Offer? Offer()
    {
        var isPossible = FindUses()
            && ChangeDeclaration()
            && _values.TrueForAll(given => ChangeValue(given.Value, given.Model))
            && _initialValues.Count <= 1
            && _reads.TrueForAll(ChangeRead);
        if (!isPossible)
            return null;

        var key = choice.Name == CrdtChoice.Register ? "Scuttlegen.MakeRegister" : "Scuttlegen.Make" + choice.Name;
        return _route.OfferOf(
            $"Use {choice.Name} for '{property.Name}'", key, FixKind.NeedsChoice, _edits, property.Name, property.ContainingType.Name);
    }

    private bool FindUses()
    {
        _values.AddRange(Arguments());
        foreach (var (use, model) in References.To(property, declared.Compilation, cancellation))
        {
            if (ValueAssignedTo(use) is { } value)
                _values.Add((value, model));
            else if (use.FirstAncestorOrSelf<BaseExpressionColonSyntax>() is null)
                _reads.Add(use);
            else
                return false; // A pattern cannot call a method.
        }

        return true;
    }

    private static ExpressionSyntax? ValueAssignedTo(ExpressionSyntax use)
    {
        if (use.Parent is not AssignmentExpressionSyntax assignment)
            return null;
        return assignment.Left == use ? assignment.Right : null;
    }

    private bool ChangeRead(ExpressionSyntax read)
    {
        switch (choice.Name)
        {
            case CrdtChoice.Register:
                var initial = _initialValues.FirstOrDefault() ?? CrdtInitials.DefaultOf(property.Type);
                Rewrite(read, held => $"{held}.GetValueOrDefault({initial})");
                return initial is not null;
            case CrdtChoice.Counter:
                Rewrite(read, held => $"{property.Type}.CreateSaturating({held}.Value)");
                return true;
            case CrdtChoice.Flag:
                Rewrite(read, held => $"{held}.IsEnabled");
                return true;
            case CrdtChoice.List when read.Parent is MemberAccessExpressionSyntax { Name: { Identifier.Text: "Length" } length }:
                Rewrite(length, _ => "Count");
                return true;
            default:
                return true;
        }
    }

    private void Rewrite(ExpressionSyntax node, Func<ExpressionSyntax, string?> change, TypeReference needed = default)
    {
        var edit = NodeEdit.Of(node, old => SyntaxFactory.ParseExpression(change(old.WithoutTrivia())!).WithTriviaFrom(old));
        _edits.Add(edit.With(needed));
    }

    private IEnumerable<(ExpressionSyntax, SemanticModel)> Arguments() =>
        from found in References.CreationsOf(property.ContainingType, declared.Compilation, cancellation)
        from argument in found.Creation.ArgumentList?.Arguments ?? []
        where found.Model.GetOperation(argument, cancellation) is IArgumentOperation { Parameter: { } to }
            && RegisterFix.IsDeclaredBy(to, declaration)
        select (argument.Expression, found.Model);

    private bool ChangeDeclaration() => declaration switch
    {
        ParameterSyntax parameter => ChangeParameter(parameter),
        PropertyDeclarationSyntax { AccessorList: { } accessors } member => ChangeProperty(member, accessors),
        _ => false,
    };

    private bool ChangeParameter(ParameterSyntax parameter)
    {
        if (!NoteInitializer(parameter.Default))
            return false;

        var (crdt, reference) = TypeAt(parameter, declared);
        var edit = NodeEdit.Of(parameter, old => old.WithType(ParseType(crdt)).WithDefault(null).WithTriviaFrom(old));
        _edits.Add(edit.With(reference));
        return true;
    }

    private bool ChangeProperty(PropertyDeclarationSyntax member, AccessorListSyntax accessors)
    {
        var isAutoInit = property.SetMethod is { IsInitOnly: true }
            && accessors.Accessors.All(static accessor => accessor is { Body: null, ExpressionBody: null });
        if (!isAutoInit)
            return false;
        if (!NoteInitializer(member.Initializer))
            return false;

        var (crdt, reference) = TypeAt(member, declared);
        var empty = (PropertyDeclarationSyntax)SyntaxFactory.ParseMemberDeclaration($"T P {{ get; }} = {crdt}.Empty;")!;
        var edit = NodeEdit.Of(member, old => old
            .WithType(ParseType(crdt))
            .WithAccessorList(accessors.WithTrailingTrivia(SyntaxFactory.Space))
            .WithInitializer(empty.Initializer)
            .WithSemicolonToken(empty.SemicolonToken)
            .WithTriviaFrom(old));
        _edits.Add(edit.With(reference));
        return true;
    }

    private static TypeSyntax ParseType(string name) => SyntaxFactory.ParseTypeName(name).WithTrailingTrivia(SyntaxFactory.Space);

    private bool ChangeValue(ExpressionSyntax value, SemanticModel model)
    {
        // The CRDT itself is handed on.
        if (_reads.Remove(value))
            return true;

        return value.FirstAncestorOrSelf<MemberDeclarationSyntax>() is MethodDeclarationSyntax method
            ? ChangeWrite(value, method, model)
            : ChangeInitial(value, model);
    }

    private bool ChangeInitial(ExpressionSyntax value, SemanticModel model)
    {
        if (value.Parent is { Parent.Parent: WithExpressionSyntax })
            return false;

        var (crdt, reference) = TypeAt(value, model);
        Rewrite(value, _ => $"{crdt}.Empty", reference);
        return NoteInitial(value, model);
    }

    private bool ChangeWrite(ExpressionSyntax value, MethodDeclarationSyntax method, SemanticModel model)
    {
        if (value.Parent is not AssignmentExpressionSyntax { Parent.Parent: WithExpressionSyntax { Expression: var before } } assignment)
            return false;
        if (!IsMemberPath(before))
            return false;

        // A second write would use the same dot.
        var usesDot = choice.Name is CrdtChoice.Set or CrdtChoice.Flag;
        if (usesDot && !IsOnlyWrite(value, method, model))
            return false;

        var context = choice.Name == CrdtChoice.GrowingSet ? "" : _route.NameAt(value, model);
        if (context is null)
            return false;

        var write = new CrdtWrite(choice, $"{before}.{assignment.Left}", context);
        if (write.Translate(value) is null)
            return false;

        // In 'state.Count + 1', the member becomes the receiver of the operation.
        if (choice.Name != CrdtChoice.Register)
            _reads.RemoveAll(read => read.SpanStart == value.SpanStart && value.Contains(read));
        Rewrite(value, write.Translate);
        return true;
    }

    private static bool IsMemberPath(ExpressionSyntax expression) =>
        expression.DescendantNodesAndSelf().All(static part => part is IdentifierNameSyntax or MemberAccessExpressionSyntax);

    private bool IsOnlyWrite(ExpressionSyntax value, MethodDeclarationSyntax method, SemanticModel model) =>
        _writers.Add(method)
        && !value.Ancestors().Any(MayRepeat)
        && model.GetDeclaredSymbol(method, cancellation) is { } writer
        && ContextRoute.GetsContext(writer);

    private static bool MayRepeat(SyntaxNode node) => node
        is ForStatementSyntax
        or CommonForEachStatementSyntax
        or WhileStatementSyntax
        or DoStatementSyntax
        or AnonymousFunctionExpressionSyntax
        or LocalFunctionStatementSyntax;

    private bool NoteInitializer(EqualsValueClauseSyntax? initializer) => initializer is null || NoteInitial(initializer.Value, declared);

    private bool NoteInitial(ExpressionSyntax value, SemanticModel model)
    {
        if (choice.Name != CrdtChoice.Register)
            return CrdtInitials.IsEmpty(value);
        _initialValues.Add(value.ToString());
        return CrdtInitials.IsFixed(value, model, cancellation);
    }

    private (string Name, TypeReference Reference) TypeAt(SyntaxNode place, SemanticModel model)
    {
        var reference = TypeReference.At(place.SpanStart, "Scuttlegen.Crdt", choice.Name, model);
        return (reference.Name + choice.FormatArguments(type => type.ToMinimalDisplayString(model, place.SpanStart)), reference);
    }
}
