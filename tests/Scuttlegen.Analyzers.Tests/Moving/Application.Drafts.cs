using System.Globalization;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Moving;

// First drafts: top-level programs whose author accepts every fix that the editor offers.
internal sealed partial class Application
{
    public const string DraftFile = "Draft.cs";

    private const int MaxFixes = 200;

    private const string DraftPrelude = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    // The draft's own Console keeps its output apart from that of other tests.
    private const string DraftConsole = """
        static class Console
        {
            public static TextWriter Out = TextWriter.Null;
            public static TextWriter Error => Out;
            public static void Write(object? value) => Out.Write(value);
            public static void WriteLine(object? value = null) => Out.WriteLine(value);
            public static void WriteLine(string format, object? first, params object?[] more) => Out.WriteLine(format, [first, .. more]);
        }
        """;

    public static Application OfDraft(string source)
    {
        var draft = new Application([(DraftFile, source), ("Usings.cs", DraftPrelude)]);
        var options = draft.Project.CompilationOptions!.WithOutputKind(OutputKind.ConsoleApplication);
        draft._solution = draft._solution.WithProjectCompilationOptions(draft._id, options);
        return draft;
    }

    /// <summary>The warnings and errors, from the top of the file.</summary>
    public async Task<List<Diagnostic>> FindWarningsAsync() =>
    [
        .. (await FindAsync()).Where(static found => found.Severity > DiagnosticSeverity.Info)
            .OrderBy(static found => found.Location.SourceSpan.Start).ThenBy(static found => found.Id, StringComparer.Ordinal),
    ];

    /// <summary>Applies the first offer of the first finding that has one, until no finding has an offer.</summary>
    /// <returns>The rule and the title of each applied fix.</returns>
    public async Task<List<string>> AcceptEveryFixAsync(bool fromBottom = false)
    {
        var applied = new List<string>();
        while (await AcceptOneFixAsync(fromBottom) is { } title)
        {
            applied.Add(title);
            Assert.True(applied.Count < MaxFixes, $"The fixes do not end: {title}");
        }

        return applied;
    }

    /// <summary>What the draft prints, or its compiler errors.</summary>
    public async Task<string> RunDraftAsync()
    {
        using var image = new MemoryStream();
        var compilation = await Project.AddDocument("Console.cs", DraftConsole).Project.GetCompilationAsync(Cancel);
        var emitted = compilation!.Emit(image, cancellationToken: Cancel);
        if (!emitted.Success)
            return string.Join('\n', emitted.Diagnostics.Where(static found => found.Severity == DiagnosticSeverity.Error));

        image.Position = 0;
        var program = new AssemblyLoadContext("Draft", isCollectible: true).LoadFromStream(image);
        using var output = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        program.GetType("Console")!.GetField("Out")!.SetValue(null, output);
        var run = Task.Run(() => program.EntryPoint!.Invoke(null, [Array.Empty<string>()]), Cancel);
        var failure = await Record.ExceptionAsync(() => run.WaitAsync(TimeSpan.FromMinutes(2), Cancel));
        return $"{output}{failure?.GetBaseException()}".TrimEnd();
    }

    private async Task<string?> AcceptOneFixAsync(bool fromBottom)
    {
        var findings = await FindWarningsAsync();
        if (fromBottom)
            findings.Reverse();
        foreach (var found in findings)
        {
            if (await FirstOfferAtAsync(found) is not { } offer)
                continue;
            _solution = (await offer.GetOperationsAsync(Cancel)).OfType<ApplyChangesOperation>().Single().ChangedSolution;

            // An editor parses the changed text again.
            await EditAsync(static text => text);
            return $"{found.Id}: {offer.Title}";
        }

        return null;
    }

    private async Task<CodeAction?> FirstOfferAtAsync(Diagnostic found)
    {
        if (_solution.GetDocument(found.Location.SourceTree) is not { } document || document is SourceGeneratedDocument)
            return null;
        var offers = new List<CodeAction>();
        foreach (var fix in Fixes.Where(fix => fix.FixableDiagnosticIds.Contains(found.Id)))
            await fix.RegisterCodeFixesAsync(new CodeFixContext(document, found, (action, _) => offers.Add(action), Cancel));
        return offers.FirstOrDefault();
    }
}
