using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Scuttlegen.CodeFixes;

/// <summary>Raises a store's <c>StateVersion</c>, keeps the old state under another name, and adds the migration to a table.</summary>
internal sealed class TableMigration(RecordDeclarationSyntax state, string table, ClassDeclarationSyntax store, ExpressionSyntax? number)
{
    private readonly int _version = (number as LiteralExpressionSyntax)?.Token.Value as int? ?? 0;

    private string Name => state.Identifier.ValueText;

    private string OldName => $"{Name}V{_version}";

    private IEnumerable<PropertyDeclarationSyntax> Properties => state.Members.OfType<PropertyDeclarationSyntax>().Where(static property =>
        property.AccessorList?.Accessors.Count == 2 && !property.Modifiers.Any(SyntaxKind.StaticKeyword)
        && !Has(property.AttributeLists, "LocalSlice"));

    /// <returns><see langword="null"/> unless one store has the state, and one declaration has all of its data.</returns>
    public static TableMigration? Find(
        RecordDeclarationSyntax state, IParameterSymbol table, Compilation compilation, CancellationToken stop)
    {
        var type = table.ContainingType;
        var marks = (
            from model in References.FilesWith(compilation, stop, "GossipStore")
            from attribute in model.SyntaxTree.GetRoot(stop).DescendantNodes().OfType<AttributeSyntax>()
            where Is(attribute, "GossipStore")
                && attribute.ArgumentList?.Arguments.FirstOrDefault()?.Expression is TypeOfExpressionSyntax of
                && SymbolEqualityComparer.Default.Equals(model.GetTypeInfo(of.Type, stop).Type, type)
            select attribute).ToList();
        if (marks.Count != 1 || marks[0].Parent?.Parent is not ClassDeclarationSyntax store) return null;
        if (type is not { DeclaringSyntaxReferences.Length: 1, BaseType.SpecialType: SpecialType.System_Object, ContainingType: null })
            return null;
        var number = marks[0].ArgumentList!.Arguments.FirstOrDefault(static given => given.NameEquals?.Name.ToString() == "StateVersion");
        return number?.Expression is null or LiteralExpressionSyntax ? new(state, table.Name, store, number?.Expression) : null;
    }

    public static bool Has(SyntaxList<AttributeListSyntax> lists, string name) =>
        lists.SelectMany(static list => list.Attributes).Any(attribute => Is(attribute, name));

    /// <summary>Whether some code is a part of an earlier migration. That leads to the old state from now on.</summary>
    public bool IsOfEarlierState(SyntaxNode node) => node.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { } method
        && method.Parent == store && Has(method.AttributeLists, "StateMigration");

    /// <summary>A store without a version has no snapshots, and replays its log.</summary>
    public IEnumerable<NodeEdit> Edits() => _version == 0 ? [] :
    [
        NodeEdit.Of(number!, old => ParseExpression($"{_version + 1}").WithTriviaFrom(old)),
        NodeEdit.Of(store, AddMigration),
        NodeEdit.Of(state.Parent!, AddOldState),
        .. store.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == Name && IsOfEarlierState(name))
            .Select(name => NodeEdit.Of(name, old => IdentifierName(OldName).WithTriviaFrom(old))),
    ];

    private static bool Is(AttributeSyntax attribute, string name) => AttributeMark.Short(attribute.Name.GetLastToken().ValueText) == name;

    private SyntaxNode AddOldState(SyntaxNode parent)
    {
        var parameters = state.ParameterList!.Parameters.Where(static parameter => !Has(parameter.AttributeLists, "LocalSlice"))
            .Select(static parameter => parameter.WithAttributeLists(default));
        var header = $"internal sealed record {OldName}({string.Join(", ", parameters)})";
        var properties = Properties.Select(static property => "    " + property.WithAttributeLists(default)).ToList();
        var old = Declare(state, properties.Count == 0 ? ["", header + ";"] : ["", header, "{", .. properties, "}"]);
        var current = parent.ChildNodes().OfType<RecordDeclarationSyntax>().First(record => record.Identifier.ValueText == Name);
        return parent.InsertNodesAfter(current, [old]);
    }

    private ClassDeclarationSyntax AddMigration(ClassDeclarationSyntax current)
    {
        // The store replaces local slices by their initial values.
        var arguments = state.ParameterList!.Parameters.Select(parameter =>
            Has(parameter.AttributeLists, "LocalSlice") ? "default!"
            : parameter.Identifier.ValueText == table ? $"[.. old.{parameter.Identifier}.Values]"
            : $"old.{parameter.Identifier}");
        var others = string.Join(", ", Properties.Select(static property => $"{property.Identifier} = old.{property.Identifier}"));
        var body = $"new({string.Join(", ", arguments)}){(others.Length == 0 ? "" : $" {{ {others} }}")}";
        string[] method =
            [$"    [StateMigration(From = {_version})]", $"    internal static {Name} FromV{_version}({OldName} old) => {body};"];
        if (current.Members.Count > 0) return current.AddMembers(Declare(store, ["", .. method]));

        var header = current.WithOpenBraceToken(default).WithCloseBraceToken(default).WithSemicolonToken(default);
        return (ClassDeclarationSyntax)Declare(store, [header.ToString(), "{", .. method, "}"]).WithTriviaFrom(current);
    }

    private static MemberDeclarationSyntax Declare(SyntaxNode beside, string[] lines) => ParseMemberDeclaration(string.Concat(
        lines.Select(line => (line.Length == 0 ? "" : Layout.IndentationOf(beside) + line) + Layout.NewLineOf(beside))))!;
}
