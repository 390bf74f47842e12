using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Testing;

/// <summary>Applies the fixes of a <see cref="CrdtProgram"/>, also for a rule that several providers share.</summary>
internal static class SharedRules
{
    public static async Task ApplyFirstAsync(this Application program, string rule)
    {
        if (ProvidersOf(rule).Count == 1)
        {
            await program.FixAsync(rule, (await program.OffersAsync(rule))[0].Title);
            return;
        }

        var before = await program.ReadAsync(CrdtProgram.File);
        var after = (await program.FixedTextsAsync(rule))[0];
        await program.EditAsync(text => text == before ? after : text);
    }

    /// <summary>The file after each offer. The providers do not see generated code. Fails if there is no finding.</summary>
    public static async Task<List<string>> FixedTextsAsync(this Application program, string rule)
    {
        var cancel = TestContext.Current.CancellationToken;
        var findings = (await program.FindAsync()).Where(found => found.Id == rule).ToList();
        Assert.NotEmpty(findings);

        using var workspace = new AdhocWorkspace();
        var document = workspace.AddProject("App", LanguageNames.CSharp)
            .WithParseOptions(Programs.ParseOptions)
            .WithMetadataReferences(Programs.References)
            .AddDocument(CrdtProgram.File, await program.ReadAsync(CrdtProgram.File));
        var offers = new List<CodeAction>();
        foreach (var provider in ProvidersOf(rule))
        {
            foreach (var found in findings)
                await provider.RegisterCodeFixesAsync(new CodeFixContext(document, found, (offer, _) => offers.Add(offer), cancel));
        }

        var texts = new List<string>();
        foreach (var offer in offers)
        {
            var change = (await offer.GetOperationsAsync(cancel)).OfType<ApplyChangesOperation>().Single();
            texts.Add((await change.ChangedSolution.GetDocument(document.Id)!.GetTextAsync(cancel)).ToString());
        }

        return texts;
    }

    private static List<CodeFixProvider> ProvidersOf(string rule) =>
    [
        .. typeof(SinkFix).Assembly.GetTypes()
            .Where(static type => type.IsSubclassOf(typeof(CodeFixProvider)) && !type.IsAbstract)
            .Select(static type => (CodeFixProvider)Activator.CreateInstance(type)!)
            .Where(provider => provider.FixableDiagnosticIds.Contains(rule)),
    ];
}
