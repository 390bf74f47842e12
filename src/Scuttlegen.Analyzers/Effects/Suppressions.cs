using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>
/// Effects that a user has judged harmless where they arise, by a pragma or a <c>[SuppressMessage]</c> that names the rule. That holds for
/// all who call the member, in an editor as in a build. A pragma that disables all warnings, as copied files have it, is no judgement of
/// this one. Safe for use by many threads.
/// </summary>
internal sealed class Suppressions(Compilation compilation)
{
    // By tree, not by compilation: an edit of one file leaves the others as they were.
    private static readonly ConditionalWeakTable<SyntaxTree, HashSet<string>> Ids = new();

    private static readonly Regex Id = new("SCUT[0-9]{4}", RegexOptions.CultureInvariant);

    // Hardly any rule is named anywhere in a program: then there is nothing more to ask.
    private readonly Lazy<HashSet<string>> _named = new(() => [.. compilation.SyntaxTrees.SelectMany(static tree => Ids.GetValue(tree, IdsIn))]);

    /// <summary>Whether the effect at the end of the way is suppressed at its cause.</summary>
    public bool Cover(Trace trace, CancellationToken cancellation) => Cover(trace.Effect, trace.Cause, cancellation);

    /// <summary>Whether the rule about an effect is suppressed at a place.</summary>
    public bool Cover(Effect effect, SyntaxNode site, CancellationToken cancellation) =>
        Cover(EffectAnalyzer.RuleOf(effect.Category), site, cancellation);

    private bool Cover(DiagnosticDescriptor rule, SyntaxNode site, CancellationToken cancellation)
    {
        if (!_named.Value.Contains(rule.Id))
            return false;
        var place = Sites.LocationOf(site);
        return CompilationWithAnalyzers.GetEffectiveDiagnostics([Diagnostic.Create(rule, place)], compilation).Any(static diagnostic => diagnostic.IsSuppressed)
            && !IsDisabledWithAll(rule.Id, place, cancellation);
    }

    private static bool IsDisabledWithAll(string id, Location place, CancellationToken cancellation)
    {
        var (isNamed, areAll) = (false, false);
        var unit = (CompilationUnitSyntax)place.SourceTree!.GetRoot(cancellation);
        for (var directive = unit.GetFirstDirective(IsPragma); directive is PragmaWarningDirectiveTriviaSyntax pragma && pragma.SpanStart < place.SourceSpan.Start; directive = directive.GetNextDirective(IsPragma))
        {
            var isDisabled = pragma.DisableOrRestoreKeyword.ValueText == "disable";
            if (pragma.ErrorCodes.Count == 0)
                (isNamed, areAll) = (isNamed && isDisabled, isDisabled);
            else if (pragma.ErrorCodes.Any(code => code.ToString() == id))
                isNamed = isDisabled;
        }

        return areAll && !isNamed;
    }

    private static bool IsPragma(DirectiveTriviaSyntax directive) => directive is PragmaWarningDirectiveTriviaSyntax { IsActive: true };

    private static HashSet<string> IdsIn(SyntaxTree tree) => [.. Id.Matches(tree.ToString()).Cast<Match>().Select(static match => match.Value)];
}
