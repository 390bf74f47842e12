using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// The arguments of an attribute as source text. Another generator of the same build may declare a constant or type in them. This generator
/// cannot see its value, but generated code can repeat its name, below the same using directives.
/// </summary>
internal sealed class LateArguments
{
    private readonly AttributeSyntax _syntax;

    private LateArguments(AttributeSyntax syntax) => _syntax = syntax;

    /// <summary>The arguments of the constructor, as they are written.</summary>
    public IEnumerable<string> Positional => All.Where(static argument => argument.NameEquals is null).Select(TextOf);

    /// <summary>The assignments of properties: <c>Name = value</c>.</summary>
    public IEnumerable<string> Assignments => All.Where(static argument => argument.NameEquals is not null).Select(TextOf);

    /// <summary>The values of <see cref="Positional"/> in parentheses. Of two limits, the lower one comes first.</summary>
    public IReadOnlyList<string> Values =>
    [
        .. All.Where(static argument => argument is { NameEquals: null, Expression: not TypeOfExpressionSyntax })
            .OrderBy(static argument => argument.NameColon?.Name.Identifier.ValueText.StartsWith("max", StringComparison.Ordinal) == true)
            .Select(static argument => $"({TextOf(argument.Expression)})"),
    ];

    /// <summary>The compiler then leaves the arguments of an attribute with an error in the order in which they are written.</summary>
    public bool NamesParameters => All.Any(static argument => argument.NameColon is not null);

    public UsingsModel Usings => new(
        TextsOf(_syntax.Ancestors().OfType<CompilationUnitSyntax>().SelectMany(static file => file.Usings)),
        TextsOf(_syntax.Ancestors().OfType<BaseNamespaceDeclarationSyntax>().SelectMany(static space => space.Usings)));

    private SeparatedSyntaxList<AttributeArgumentSyntax> All => _syntax.ArgumentList!.Arguments;

    /// <summary>Whether an argument has no value in this compilation.</summary>
    public static bool AreIn(AttributeData attribute) =>
        AreInConstructor(attribute) || attribute.NamedArguments.Any(static argument => IsLate(argument.Value));

    public static bool AreInConstructor(AttributeData attribute) =>
        attribute.AttributeConstructor is null || attribute.ConstructorArguments.Any(IsLate);

    public static bool IsLate(TypedConstant constant) => constant switch
    {
        { Kind: TypedConstantKind.Error } => true,
        { Kind: TypedConstantKind.Array, IsNull: false } => constant.Values.Any(IsLate),
        { Kind: TypedConstantKind.Type, Value: ITypeSymbol type } => IsUnknown(type),
        _ => false,
    };

    /// <summary>Returns <see langword="null"/> if the text might mean something else where it is repeated.</summary>
    /// <param name="attribute">The attribute.</param>
    /// <param name="owner">The type in whose declaration it is written.</param>
    /// <param name="scope">The type or namespace whose generated code repeats it.</param>
    public static LateArguments? Of(AttributeData attribute, INamedTypeSymbol owner, INamespaceOrTypeSymbol scope)
    {
        if (attribute.ApplicationSyntaxReference?.GetSyntax() is not AttributeSyntax { ArgumentList: { } list } syntax
            || syntax.ContainsDiagnostics || list.ContainsDirectives
            || list.DescendantTokens().Any(static token => token.Text.Contains("\n"))
            || !SymbolEqualityComparer.Default.Equals(owner.ContainingNamespace, scope as INamespaceSymbol ?? scope.ContainingNamespace))
            return null;

        var (written, repeated) = (Nesting(owner), Nesting(scope as INamedTypeSymbol));
        var left = written.Except<INamedTypeSymbol>(repeated, SymbolEqualityComparer.Default).SelectMany(BaseTypes.WithBases).ToList();
        var entered = repeated.Except<INamedTypeSymbol>(written, SymbolEqualityComparer.Default).SelectMany(BaseTypes.WithBases);
        var different = left.Concat(entered).ToList();
        var ofFile = NamesOfFile(syntax.SyntaxTree);
        foreach (var name in list.Arguments.SelectMany(static argument => FirstNames(argument.Expression)))
        {
            var text = name.Identifier.ValueText;
            if (ofFile.Contains(text) || different.Exists(type => type.GetMembers(text).Length > 0)) return null;

            // Inside the type, a property hides a class with its name.
            var hiding = repeated.SelectMany(BaseTypes.WithBases).SelectMany(type => type.GetMembers(text)).OfType<IPropertySymbol>();
            if (name.Parent is MemberAccessExpressionSyntax && hiding.Any()) return null;

            // The other generator may have added the constant to a type that generated code is outside of.
            var isAlone = name.Parent is not (MemberAccessExpressionSyntax or InvocationExpressionSyntax or TypeOfExpressionSyntax);
            if (isAlone && left.Exists(DeclaredCodecs.IsPartial)) return null;
        }

        return new LateArguments(syntax);
    }

    /// <summary>The value that is assigned to a property, if there is one.</summary>
    public ExpressionSyntax? Find(string property) =>
        All.FirstOrDefault(argument => argument.NameEquals?.Name.Identifier.ValueText == property)?.Expression;

    /// <summary>The text of <see cref="Find"/> in parentheses.</summary>
    public string? Named(string property) => Find(property) is { } value ? $"({TextOf(value)})" : null;

    private static bool IsUnknown(ITypeSymbol type) => type.TypeKind == TypeKind.Error
        || (type is INamedTypeSymbol { IsUnboundGenericType: false } named && named.TypeArguments.Any(IsUnknown));

    private static List<INamedTypeSymbol> Nesting(INamedTypeSymbol? type) => type is null ? [] : [type, .. Nesting(type.ContainingType)];

    private static IEnumerable<SimpleNameSyntax> FirstNames(ExpressionSyntax value) =>
        value.DescendantNodesAndSelf().OfType<SimpleNameSyntax>().Where(static name => name.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Name != name,
            QualifiedNameSyntax qualified => qualified.Right != name,
            _ => true,
        });

    /// <summary>The names of file-local types and extern aliases.</summary>
    private static HashSet<string> NamesOfFile(SyntaxTree file)
    {
        var nodes = file.GetRoot().DescendantNodes(static node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax).ToList();
        return
        [
            .. nodes.OfType<BaseTypeDeclarationSyntax>().Where(static type => type.Modifiers.Any(SyntaxKind.FileKeyword))
                .Select(static type => type.Identifier.ValueText),
            .. nodes.OfType<ExternAliasDirectiveSyntax>().Select(static alias => alias.Identifier.ValueText),
        ];
    }

    private EquatableArray<string> TextsOf(IEnumerable<UsingDirectiveSyntax> directives)
    {
        var ofFile = NamesOfFile(_syntax.SyntaxTree);
        return directives
            .Where(directive => directive.GlobalKeyword.IsKind(SyntaxKind.None)
                && !directive.DescendantTokens().Any(token => ofFile.Contains(token.ValueText)))
            .Select(TextOf).ToEquatableArray();
    }

    private static string TextOf(SyntaxNode node) => node.ReplaceTrivia(node.DescendantTrivia(), static (_, _) => default)
        .NormalizeWhitespace(indentation: "", eol: " ").ToString();
}
