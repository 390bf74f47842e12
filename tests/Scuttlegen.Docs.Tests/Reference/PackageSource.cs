using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Docs.Tests.Reference;

/// <summary>
/// The public types of all packages with their XML docs, read from the source. So this project need not refer to packages that only work in
/// a browser or a web application. References of those packages are missing here, but XML docs and constants do not need them.
/// </summary>
internal static class PackageSource
{
    // Parts of the compiler, and what is compiled only where somebody creates an application from it.
    private static readonly string[] NotLibraries =
        ["Scuttlegen.Analyzers", "Scuttlegen.CodeFixes", "Scuttlegen.Generators", "Scuttlegen.Templates"];

    public static CSharpCompilation Compilation { get; } = Compile();

    /// <summary>All types of the packages, public or not, in the order of their names.</summary>
    public static ImmutableArray<INamedTypeSymbol> Types { get; } =
        [.. Walk(Compilation.Assembly.GlobalNamespace).OrderBy(static type => type.ToDisplayString(), StringComparer.Ordinal)];

    public static IEnumerable<INamedTypeSymbol> PublicTypes =>
        Types.Where(static type => type.DeclaredAccessibility == Accessibility.Public);

    /// <summary>The records of options, <c>StoreOptions</c> first, then the others of the runtime.</summary>
    public static IEnumerable<INamedTypeSymbol> OptionTypes =>
        from type in PublicTypes
        where type.IsRecord && (type.Name == "Quotas" || type.Name.EndsWith("Options", StringComparison.Ordinal))
        orderby type.Name != "StoreOptions", PackageOf(type) != "Scuttlegen.Runtime", PackageOf(type), type.Name
        select type;

    /// <summary>The name of the package that declares a symbol, such as <c>Scuttlegen.Sqlite</c>.</summary>
    public static string PackageOf(ISymbol symbol) => symbol.DeclaringSyntaxReferences[0].SyntaxTree.FilePath.Split('/')[1];

    public static SemanticModel ModelOf(SyntaxNode node) => Compilation.GetSemanticModel(node.SyntaxTree);

    public static bool DerivesFrom(ITypeSymbol type, string ancestor)
    {
        for (var next = type.BaseType; next is not null; next = next.BaseType)
            if (next.Name == ancestor) return true;
        return false;
    }

    /// <summary>
    /// The value of a constant, or the default of a property. The source has to give it as a constant, or as
    /// <c>TimeSpan.From…(constant)</c>.
    /// </summary>
    public static object ValueOf(ISymbol member)
    {
        if (member is IFieldSymbol { HasConstantValue: true } constant) return constant.ConstantValue!;
        ExpressionSyntax? value = member.DeclaringSyntaxReferences[0].GetSyntax() switch
        {
            PropertyDeclarationSyntax { AccessorList.Accessors: [{ ExpressionBody.Expression: BinaryExpressionSyntax getter }, ..] }
                when getter.OperatorToken.Text == "??" => getter.Right,
            PropertyDeclarationSyntax property => property.Initializer?.Value,
            VariableDeclaratorSyntax field => field.Initializer?.Value,
            _ => null,
        };
        if (value is null) throw new InvalidOperationException($"{member} has no value.");
        var model = ModelOf(value);
        if (model.GetConstantValue(value) is { HasValue: true, Value: { } folded }) return folded;
        if (value is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax call, ArgumentList.Arguments: [var argument] }
            && model.GetConstantValue(argument.Expression) is { HasValue: true, Value: { } number })
        {
            var count = Convert.ToDouble(number, CultureInfo.InvariantCulture);
            return call.Name.Identifier.Text switch
            {
                "FromDays" => TimeSpan.FromDays(count),
                "FromHours" => TimeSpan.FromHours(count),
                "FromMinutes" => TimeSpan.FromMinutes(count),
                "FromSeconds" => TimeSpan.FromSeconds(count),
                "FromMilliseconds" => TimeSpan.FromMilliseconds(count),
                _ => throw new InvalidOperationException($"{member} is {value}."),
            };
        }

        throw new InvalidOperationException($"{member} is {value}, which is no constant.");
    }

    private static CSharpCompilation Compile()
    {
        var options = new CSharpParseOptions(LanguageVersion.Latest, DocumentationMode.Parse);
        var files = Repository.Find("src", "*.cs")
            .Where(static file => !NotLibraries.Contains(file.Split('/')[1]) && !file.Contains("/build/", StringComparison.Ordinal))
            .Select(file => CSharpSyntaxTree.ParseText(Repository.Read(file), options, file));
        return CSharpCompilation.Create(
            "Packages",
            files.Prepend(CSharpSyntaxTree.ParseText(Platform.ImplicitUsings, options)),
            Platform.References,
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, allowUnsafe: true));
    }

    private static IEnumerable<INamedTypeSymbol> Walk(INamespaceSymbol space) =>
        space.GetTypeMembers().Concat(space.GetNamespaceMembers().SelectMany(Walk));
}
