using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Scuttlegen.CodeFixes;

/// <summary>The edits that let an action carry the observations of all its reducers: in place, or as a copy with a new name.</summary>
internal sealed class ObservingAction
{
    private const string CodeAnalysis = "System.Diagnostics.CodeAnalysis";

    private readonly ActionUses _uses;
    private readonly List<ObservedWrite> _writes;
    private readonly ObservingMembers _members;
    private readonly int _version = 2;

    public ObservingAction(ActionUses uses, CancellationToken cancellation)
    {
        _uses = uses;
        _writes = [.. uses.Handlers.SelectMany(handler => WritesIn(handler.Method, handler.Model, cancellation))];
        _members = new ObservingMembers(uses, _writes);
        while (!uses.Model.LookupNamespacesAndTypes(uses.Declaration.SpanStart, name: NewName).IsEmpty)
            _version++;
    }

    public string NewName => _uses.Action.Name + Suffix;

    private string Suffix => "V" + _version.ToString(CultureInfo.InvariantCulture);

    /// <summary>Whether the change mends the finding at this place. Two edits of one list or text would depend on each other.</summary>
    public bool Replaces(SyntaxTree file, TextSpan finding) =>
        _writes.Exists(write => write.Write.Syntax.SyntaxTree == file && write.Write.Syntax.Span.IntersectsWith(finding))
        && _writes.TrueForAll(write => BeforeWrite.CanSkip(write, _uses))
        && _writes.Where(static write => write.Steps.IsEdit).GroupBy(static write => write.Steps.Observe.ContainingType.ToDisplayString())
            .All(static edits => edits.Select(static write => write.Observed.GetLastToken().Text).Distinct().Count() == edits.Count());

    /// <summary>Returns <see langword="null"/> if some place that makes the action cannot be changed.</summary>
    public List<NodeEdit>? InPlace() => Combine(
        NodeEdit.Of(_uses.Declaration, _ => Declare(_uses.Declaration, _uses.Action.Name)),
        _uses.Handlers.Select(handler => new NodeEdit(handler.Method, _ => Rewrite(handler, _uses.Action.Name))),
        _uses.Creations.Select(creation => Create(creation, _uses.Action.Name)));

    /// <summary>Guards and hooks are copied too, or else the new action would pass them by. Tests of the old reducer stay.</summary>
    public List<NodeEdit>? AsNewAction() => _uses.HasOtherUses ? null : Combine(
        Beside(_uses.Declaration, _uses.Declaration, Declare(WithNewKind(), NewName)),
        _uses.Handlers.Select(KeepForOldLogs),
        _uses.Creations.Where(static creation => DispatchSite.Of(creation) is not { CallsHandler: true })
            .Select(creation => Create(creation, NewName)));

    private static List<NodeEdit>? Combine(NodeEdit action, IEnumerable<NodeEdit> handlers, IEnumerable<NodeEdit?> creations)
    {
        List<NodeEdit?> all = [action, .. handlers, .. creations];

        // Several members of one type are inserted by edits of that type.
        return all.Contains(null) ? null : NodeEdit.Chain(all.OfType<NodeEdit>());
    }

    private static IEnumerable<ObservedWrite> WritesIn(MethodDeclarationSyntax method, SemanticModel model, CancellationToken cancellation)
    {
        var reducer = model.GetDeclaredSymbol(method, cancellation)!;
        var calls = Attributes.Has(reducer, Attributes.Reducer) ? model.GetOperation(method, cancellation).Descendants() : [];
        return calls.OfType<IInvocationOperation>().Select(call => ObservedWrite.Of(call, reducer, model)).OfType<ObservedWrite>();
    }

    /// <summary>Replaces a declaration by two. An edit cannot add a sibling, so it edits the parent.</summary>
    private static NodeEdit Beside(MemberDeclarationSyntax member, MemberDeclarationSyntax first, MemberDeclarationSyntax second)
    {
        var (line, indentation) = (Layout.NewLineOf(member.SyntaxTree.GetRoot()), Layout.IndentationOf(member));
        var endsLine = member.GetTrailingTrivia().Any(trivia => trivia.RawKind == line.RawKind);
        SyntaxNode[] both = [endsLine ? first : first.WithTrailingTrivia(line), second.WithLeadingTrivia(line, indentation)];
        return new NodeEdit(member.Parent!, parent => parent.ReplaceNode(FindAgain(member, parent), both));
    }

    /// <summary>Other edits may have moved the member, or changed its body.</summary>
    private static SyntaxNode FindAgain(MemberDeclarationSyntax member, SyntaxNode parent) =>
        parent.ChildNodes().First(child => HeadOf(child) == HeadOf(member));

    private static string? HeadOf(SyntaxNode member) => member switch
    {
        RecordDeclarationSyntax record => record.Identifier.Text,
        MethodDeclarationSyntax method => $"{method.Identifier}{method.ParameterList}",
        _ => null,
    };

    private RecordDeclarationSyntax Declare(RecordDeclarationSyntax old, string name)
    {
        var end = old.ParameterList?.GetTrailingTrivia() ?? old.Identifier.TrailingTrivia;
        return old.WithIdentifier(Identifier(name)).WithParameterList(_members.ToParameters().WithTrailingTrivia(end));
    }

    private RecordDeclarationSyntax WithNewKind()
    {
        var action = _uses.Declaration;
        var kinds = action.AttributeLists.SelectMany(static list => list.Attributes)
            .Where(mark => _uses.Model.GetTypeInfo(mark).Type.IsAttribute(Attributes.Action))
            .SelectMany(static mark => mark.ArgumentList?.Arguments ?? default)
            .Where(static argument => argument.NameEquals is null)
            .Select(static argument => argument.Expression);
        var suffix = Suffix.Replace("V", ".v");
        return action.ReplaceNodes(kinds, (kind, _) => ParseExpression(kind is LiteralExpressionSyntax { Token.Value: string text }
            ? Literal(text + suffix).Text
            : $"{kind.Operand()} + {Literal(suffix).Text}"));
    }

    private NodeEdit KeepForOldLogs((MethodDeclarationSyntax Method, SemanticModel Model) handler)
    {
        var old = handler.Method;
        var copy = Rewrite(handler, NewName).WithIdentifier(Identifier(old.Identifier.Text + Suffix));
        if (!WritesOf(old).Any())
            return Beside(old, old, copy);

        var attribute = TypeReference.At(old.SpanStart, CodeAnalysis, "SuppressMessageAttribute", handler.Model);
        var arguments = $"(\"Scuttlegen\", \"{RuleIds.ObservedFromState}\", Justification = \"Stored updates must replay as they did.\")";
        var name = ParseName(attribute.Name.Replace("Attribute", ""));
        var suppression = AttributeList([Attribute(name, ParseAttributeArgumentList(arguments))])
            .WithLeadingTrivia(old.GetLeadingTrivia())
            .WithTrailingTrivia(Layout.NewLineOf(old.SyntaxTree.GetRoot()));
        var moved = old.WithLeadingTrivia(Layout.IndentationOf(old));
        return Beside(old, moved.WithAttributeLists(moved.AttributeLists.Insert(0, suppression)), copy).With(attribute);
    }

    private MethodDeclarationSyntax Rewrite((MethodDeclarationSyntax Method, SemanticModel Model) handler, string action)
    {
        var method = handler.Method;
        var writes = WritesOf(method).ToDictionary(static write => (SyntaxNode)write.Write.Syntax);
        var parameters = method.ParameterList.Parameters;
        var context = parameters.Count > 2 ? parameters[2].Identifier.Text : "context";
        var names = method.ParameterList.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Where(name => _uses.IsAction(handler.Model.GetSymbolInfo(name).Symbol));
        var changed = method.ReplaceNodes(writes.Keys.Concat(names), (old, current) => (writes.TryGetValue(old, out var write)
            ? write.Apply(ReceiverOf(current), _members.NameOf(write), context)
            : IdentifierName(action)).WithTriviaFrom(old));
        return parameters.Count > 2 || !writes.Values.Any(static write => write.NeedsContext)
            ? changed
            : changed.WithParameterList(ParseParameterList($"({changed.ParameterList.Parameters}, ReplayContext {context})")
                .WithTriviaFrom(changed.ParameterList));
    }

    /// <summary>The receiver may hold another write, which is already replaced.</summary>
    private static ExpressionSyntax ReceiverOf(SyntaxNode call) =>
        ((InvocationExpressionSyntax)call).Expression is MemberAccessExpressionSyntax access ? access.Expression : IdentifierName("");

    private IEnumerable<ObservedWrite> WritesOf(MethodDeclarationSyntax method) =>
        _writes.Where(write => method.Contains(write.Write.Syntax));

    /// <summary>The namespace or outer type to write before the name of the action, if the code has reached it by an alias.</summary>
    private string QualifierAt(SyntaxNode place, SemanticModel model)
    {
        if (model.LookupNamespacesAndTypes(place.SpanStart, name: _uses.Action.Name) is [var only] && _uses.IsAction(only))
            return "";
        var container = _uses.Action.ContainingSymbol;
        return container is INamespaceSymbol { IsGlobalNamespace: true } ? "global::" : $"{container}.";
    }

    private NodeEdit? Create(IObjectCreationOperation creation, string action)
    {
        if (DispatchSite.Of(creation) is not { } site || _members.ToArguments(creation, site) is not { } arguments)
            return null;
        if (site.ReturnsRefusal && _writes.Exists(BeforeWrite.MayThrow))
            return null;
        var created = $"new {QualifierAt(creation.Syntax, creation.SemanticModel!)}{action}({arguments})";
        var code = site.NeedsLambda ? $"{site.State} => {created}" : created;
        return new NodeEdit(creation.Syntax, current => ParseExpression(code).WithTriviaFrom(current));
    }
}
