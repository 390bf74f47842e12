using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Scuttlegen.Analyzers.Tests.Moving;
using Results = System.Collections.Generic.Dictionary<string, string?>;

namespace Scuttlegen.Analyzers.Tests.CodeFixes.Rewrites;

/// <summary>The results of one fix on the variants of one example. The first variant is the example itself.</summary>
internal sealed partial class FixTrial(FixExample example)
{
    private readonly CodeFixProvider _fix = Application.AllFixes.Single(one => one.GetType().Name == example.Fix);

    // For each kind of offer, the results of the fixed example.
    private readonly Dictionary<string, Results?> _fixedResults = [];
    private string? _verdict;

    public List<string> Faults { get; } = [];

    public int Tried { get; private set; }

    public int Declined { get; private set; }

    /// <summary>The number of results that were compared with those of another program.</summary>
    public int Compared { get; private set; }

    /// <param name="rewrites">Their names, for the report.</param>
    /// <param name="program">The variant.</param>
    /// <param name="meansTheSame">Whether it differs from the example only in spelling.</param>
    public async Task CheckAsync(string rewrites, Application program, bool meansTheSame)
    {
        var (text, all) = (await TextOfAsync(program), await program.FindErrorsAndFindingsAsync());
        _verdict ??= VerdictOf(all);
        if (meansTheSame && VerdictOf(all) != _verdict)
            Faults.Add($"{rewrites}: the verdict is '{VerdictOf(all)}', not '{_verdict}'\n{text}");
        var findings = all.FindAll(found => found.Id == example.Rule);
        if (findings.Count == 0)
            return;

        var unfixed = new Lazy<Task<Results?>>(() => RunAsync(program));
        var seen = new HashSet<string> { await ReadAllAsync(program) };
        foreach (var offer in await ListOffersAsync(program, findings))
        {
            var result = await program.AfterAsync(offer);
            if (!seen.Add(await ReadAllAsync(result)))
                continue;
            var fault = await FindFaultInTextAsync(program, result) ?? FindFaultInFindings(all, await result.FindErrorsAndFindingsAsync());
            if (fault is null && !example.ChangesResult && await unfixed.Value is { } before)
                fault = Compare(before, await RunAsync(result));
            else if (fault is null && meansTheSame)
                fault = CompareWithFixedExample(offer, await RunAsync(result));
            if (fault is not null)
                Faults.Add($"{rewrites}, '{offer.Title}': {fault}\n{text}\nbecame\n{await TextOfAsync(result)}");
        }
    }

    private static async Task<string> TextOfAsync(Application program) => await program.ReadAsync(FixExample.File);

    // A fix may change only the wire contract.
    private static async Task<string> ReadAllAsync(Application program) =>
        await TextOfAsync(program) + string.Concat(await Task.WhenAll(program.AdditionalFiles.Select(ReadAsync)));

    private static async Task<string> ReadAsync(TextDocument file) =>
        (await file.GetTextAsync(Xunit.TestContext.Current.CancellationToken)).ToString();

    private static string VerdictOf(List<Diagnostic> found) =>
        string.Join(' ', found.Select(static one => one.Id).Order(StringComparer.Ordinal));

    [GeneratedRegex(@"(before|after|above|beside|other) \d+|#(if|else|endif)")]
    private static partial Regex KeptText();

    private static async Task<string?> FindFaultInTextAsync(Application before, Application after)
    {
        var (old, text) = (await TextOfAsync(before), await TextOfAsync(after));
        if (KeptText().Matches(old).FirstOrDefault(kept => !text.Contains(kept.Value, StringComparison.Ordinal)) is { } lost)
            return $"'{lost}' is lost";
        if (!old.Contains("#if", StringComparison.Ordinal))
            return null;
        var errors = await before.WithSymbol(Additions.Symbol).FindErrorsAsync();
        return FindNewError(errors, await after.WithSymbol(Additions.Symbol).FindErrorsAsync()) is { } error
            ? $"with the symbol: {error}"
            : null;
    }

    // The examples are built with checked arithmetic. So any sum is a finding, once a fix has made its code run on every peer.
    private static string? FindNewError(List<Diagnostic> before, List<Diagnostic> after) => after
        .Where(static found => found.Severity == DiagnosticSeverity.Error && found.Id != RuleIds.OverflowContext)
        .FirstOrDefault(error => after.Count(same => same.Id == error.Id) > before.Count(same => same.Id == error.Id))?.ToString();

    /// <returns><see langword="null"/> if the program does not compile.</returns>
    private static async Task<Results?> RunAsync(Application program) =>
        (await program.FindErrorsAsync()).Count > 0 ? null : await SampleRun.ResultsOfAsync(await program.LoadAsync());

    private string? Compare(Results? expected, Results? actual)
    {
        if (expected is null || actual is null)
            return "nothing was compared, because a fixed program does not compile";

        // A fix may remove a method, or give it a parameter that has no sample.
        var common = expected.Where(call => call.Value is not null && actual.ContainsKey(call.Key)).ToList();
        if (common.Count == 0)
            return "nothing was compared, because no call has a result in both programs";
        Compared += common.Count;
        return common.Where(call => actual[call.Key] != call.Value)
            .Select(call => $"{call.Key} gives {actual[call.Key] ?? "an exception"}, not {call.Value}")
            .FirstOrDefault();
    }

    private string? CompareWithFixedExample(CodeAction offer, Results? results) =>
        _fixedResults.TryAdd(offer.EquivalenceKey!, results) ? null : Compare(_fixedResults[offer.EquivalenceKey!], results);

    private string? FindFaultInFindings(List<Diagnostic> before, List<Diagnostic> after)
    {
        var stays = after.Count(found => found.Id == example.Rule) >= before.Count(found => found.Id == example.Rule);
        return FindNewError(before, after) ?? (stays ? "the finding stays" : null);
    }

    private async Task<List<CodeAction>> ListOffersAsync(Application program, List<Diagnostic> findings)
    {
        var offers = await program.OffersAsync(_fix, findings[0]);
        Tried++;
        Declined += offers.Count == 0 ? 1 : 0;
        if (await program.OfferForAllAsync(_fix, findings, offers.FirstOrDefault()?.EquivalenceKey) is { } forAll)
            offers.Add(forAll);
        return offers;
    }
}
