using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace Scuttlegen.CodeFixes;

/// <summary>A finding for which a fix is asked.</summary>
/// <param name="File">The file in which it is reported: source code, or a contract file.</param>
/// <param name="Diagnostic">The finding.</param>
internal sealed record FixRequest(TextDocument File, Diagnostic Diagnostic)
{
    /// <summary>The file, if the finding is in source code. Otherwise this throws.</summary>
    public Document Document => (Document)File;

    public Project Project => File.Project;

    public Solution Solution => File.Project.Solution;

    public TextSpan Span => Diagnostic.Location.SourceSpan;

    /// <summary>The solution in which the document has another syntax.</summary>
    public Solution WithRoot(SyntaxNode root) => Solution.WithDocumentSyntaxRoot(File.Id, root);
}
