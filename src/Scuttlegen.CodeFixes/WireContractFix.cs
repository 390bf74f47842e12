using System.Collections.Immutable;
using System.Composition;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Text;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Writes into the contract files what the analyzer says should stand there; creates <c>WireContract.Unshipped.txt</c> where there is none.
/// </summary>
[ExportCodeFixProvider(
    LanguageNames.CSharp, Name = nameof(WireContractFix), DocumentKinds = [nameof(TextDocumentKind.Document), nameof(TextDocumentKind.AdditionalDocument)])]
[Shared]
public sealed class WireContractFix() : FixProvider(
    UnrecordedKind, IncompatibleLayout, UndeclaredKind, AppendedWithoutDefault, OutdatedRecord, RenamedDraws, UnreadableSnapshots)
{
    private const string UnrecordedKind = "SCUT3010";
    private const string IncompatibleLayout = "SCUT3011";
    private const string UndeclaredKind = "SCUT3012";
    private const string AppendedWithoutDefault = "SCUT3013";
    private const string OutdatedRecord = "SCUT3014";
    private const string RenamedDraws = "SCUT3022";
    private const string UnreadableSnapshots = "SCUT3024";
    private const string ShippedName = "WireContract.Shipped.txt";
    private const string UnshippedName = "WireContract.Unshipped.txt";

    private protected override FixAllProvider Batch => AllAtOnce.Instance;

    internal override Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var diagnostic = request.Diagnostic;
        if (EditsFor(diagnostic) is not [var first, ..] edits) return Task.FromResult<ImmutableArray<Proposal>>([]);
        var (title, key) = Offer(diagnostic, first);
        var proposal = new Proposal(title, key, KindOf(diagnostic), token => ApplyAsync(request.Project, FileOf(diagnostic), edits, token));
        return Task.FromResult<ImmutableArray<Proposal>>([proposal]);
    }

    // A removal is written into the unshipped file too, but it withdraws a shipped kind.
    private static FixKind KindOf(Diagnostic diagnostic) =>
        diagnostic.Id is UnrecordedKind or OutdatedRecord ? FixKind.Safe : FixKind.NeedsChoice;

    private static (string Title, string Key) Offer(Diagnostic diagnostic, ContractEdit edit) => diagnostic.Id switch
    {
        // Each of these is a decision of its own. So "fix all" repeats only this one, in all kinds and states.
        IncompatibleLayout or AppendedWithoutDefault => (diagnostic.Properties["Title"]!, diagnostic.Properties["Title"]!),
        RenamedDraws => ($"Remove this line from {ShippedName}", "RemoveDrawsFromWireContract"),
        UnreadableSnapshots => ($"Remove {edit.Kind} from {ShippedName}", "RemoveStateFromWireContract"),
        UndeclaredKind => ($"Retire {edit.Kind}, and drop the effects of its updates", "RemoveFromWireContract"),
        _ when edit.Line is null => ($"Remove the line of {edit.Kind} from {UnshippedName}", "CleanWireContract"),
        _ => ($"Record {edit.Kind} in {UnshippedName}", "RecordInWireContract"),
    };

    /// <summary>The properties hold one line for each edit.</summary>
    private static List<ContractEdit> EditsFor(Diagnostic diagnostic)
    {
        if (!diagnostic.Properties.TryGetValue("Kind", out var kinds) || kinds is null) return [];
        var lines = diagnostic.Properties.TryGetValue("Line", out var text) ? text?.Split('\n') : null;
        return [.. kinds.Split('\n').Select((kind, index) => new ContractEdit(kind, lines?[index]))];
    }

    private static string FileOf(Diagnostic diagnostic) =>
        diagnostic.Properties.TryGetValue("File", out var file) && file is not null ? file : UnshippedName;

    private static async Task<Solution> ApplyAsync(Project project, string file, IEnumerable<ContractEdit> edits, CancellationToken cancellation)
    {
        var document = Find(project, file);
        var text = document is null ? SourceText.From("", new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) : await document.GetTextAsync(cancellation).ConfigureAwait(false);
        foreach (var edit in edits) text = edit.ApplyTo(text);
        if (document is not null) return project.Solution.WithAdditionalDocumentText(document.Id, text);

        var beside = Find(project, ShippedName)?.FilePath ?? project.FilePath;
        var path = beside is null ? UnshippedName : Path.Combine(Path.GetDirectoryName(beside)!, UnshippedName);
        return project.AddAdditionalDocument(UnshippedName, text, filePath: path).Project.Solution;
    }

    private static TextDocument? Find(Project project, string name) =>
        project.AdditionalDocuments.FirstOrDefault(document => string.Equals(Path.GetFileName(document.FilePath ?? document.Name), name, StringComparison.OrdinalIgnoreCase));

    /// <summary>All lines of a project in one go: one after the other they would be edits of one place.</summary>
    private sealed class AllAtOnce : FixAllProvider
    {
        public static readonly AllAtOnce Instance = new();

        public override Task<CodeAction?> GetFixAsync(FixAllContext context) => Task.FromResult<CodeAction?>(
            CodeAction.Create("Update the wire contract", cancellation => FixAsync(context, cancellation), context.CodeActionEquivalenceKey));

        private static async Task<Solution> FixAsync(FixAllContext context, CancellationToken cancellation)
        {
            var solution = context.Solution;
            var projects = context.Scope == FixAllScope.Solution ? solution.Projects : [context.Project];
            foreach (var project in projects.ToList())
            {
                var found = context is { Scope: FixAllScope.Document, Document: { } document }
                    ? await context.GetDocumentDiagnosticsAsync(document).ConfigureAwait(false)
                    : await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false);
                var edits = found
                    .SelectMany(static diagnostic => EditsFor(diagnostic).Select(edit => (Diagnostic: diagnostic, Edit: edit)))
                    .Where(offered => Offer(offered.Diagnostic, offered.Edit).Key == context.CodeActionEquivalenceKey)
                    .GroupBy(static offered => FileOf(offered.Diagnostic), static offered => offered.Edit, StringComparer.Ordinal)
                    .ToList();
                foreach (var file in edits)
                    solution = await ApplyAsync(solution.GetProject(project.Id)!, file.Key, file.Distinct(), cancellation).ConfigureAwait(false);
            }

            return solution;
        }
    }
}
