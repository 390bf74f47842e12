using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Declares the codec of a type that has a type converter: <c>[assembly: GossipCodec&lt;Ulid, TypeConverterCodec&lt;Ulid&gt;&gt;]</c>.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DeclareCodecFix))]
[Shared]
public sealed class DeclareCodecFix() : FixProvider("SCUT3001", "SCUT3019", "SCUT4001")
{
    private const string Title = "Declare a codec that writes the value as text";
    private const string Key = "Scuttlegen.DeclareCodec";

    // The generator's analyzers name the type by its documentation id.
    private const string TypeProperty = "NeedsCodec";

    private protected override FixAllProvider Batch => new AllTypes();

    internal override Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        // The codec decides for good how the type is stored.
        var proposal = new Proposal(
            Title, Key, FixKind.NeedsChoice, token => DeclareAsync(request.Project, [request.Diagnostic], request.Solution, token));
        return Task.FromResult<ImmutableArray<Proposal>>(request.Diagnostic.Properties.ContainsKey(TypeProperty) ? [proposal] : []);
    }

    /// <summary>Declares each type's codec once, in the first file that needs it.</summary>
    private static async Task<Solution> DeclareAsync(
        Project project, IEnumerable<Diagnostic> diagnostics, Solution solution, CancellationToken cancellation)
    {
        var firsts = diagnostics.Where(static found => found.Properties.ContainsKey(TypeProperty))
            .OrderBy(static found => found.Location.SourceTree?.FilePath, StringComparer.Ordinal)
            .ThenBy(static found => found.Location.SourceSpan.Start)
            .GroupBy(static found => found.Properties[TypeProperty]!, found => project.GetDocument(found.Location.SourceTree));
        foreach (var file in firsts.GroupBy(static places => places.First(), static places => places.Key))
        {
            if (file.Key is not { } document || await document.GetSemanticModelAsync(cancellation).ConfigureAwait(false) is not { } model)
                continue;
            var types = file.Select(id => DocumentationCommentId.GetFirstSymbolForReferenceId(id, model.Compilation)).OfType<ITypeSymbol>();
            solution =
                solution.WithDocumentSyntaxRoot(document.Id, Declare(types, model.SyntaxTree.GetCompilationUnitRoot(cancellation), model));
        }

        return solution;
    }

    private static CompilationUnitSyntax Declare(IEnumerable<ITypeSymbol> types, CompilationUnitSyntax unit, SemanticModel model)
    {
        // Such attributes stand outside of all namespaces.
        var top = unit.Members[0].SpanStart;
        var attribute = TypeReference.At(top, "Scuttlegen", Attributes.Codec, model);
        var codec = TypeReference.At(top, "Scuttlegen.Wire", "TypeConverterCodec", model);
        var newLine = Layout.NewLineOf(unit);
        var lines = types.Select(type => type.ToMinimalDisplayString(model, top))
            .Select(name => $"[assembly: {attribute.Name.Replace("Attribute", "")}<{name}, {codec.Name}<{name}>>]{newLine}");
        var gap = unit.AttributeLists.Count == 0 ? newLine.ToString() : "";
        unit = unit.AddAttributeLists([.. SyntaxFactory.ParseCompilationUnit(gap + string.Concat(lines)).AttributeLists]);
        return new[] { attribute.Using, codec.Using }.OfType<string>().Aggregate(unit, Usings.Add);
    }

    private sealed class AllTypes : FixAllProvider
    {
        public override Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext) => Task.FromResult<CodeAction?>(
            CodeAction.Create("Declare codecs", cancellation => FixAsync(fixAllContext, cancellation), Key));

        private static async Task<Solution> FixAsync(FixAllContext context, CancellationToken cancellation)
        {
            var solution = context.Solution;
            foreach (var project in context.Scope == FixAllScope.Solution ? context.Solution.Projects : [context.Project])
            {
                var found = context is { Scope: FixAllScope.Document, Document: { } only }
                    ? await context.GetDocumentDiagnosticsAsync(only).ConfigureAwait(false)
                    : await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false);
                solution = await DeclareAsync(project, found, solution, cancellation).ConfigureAwait(false);
            }

            return solution;
        }
    }
}
