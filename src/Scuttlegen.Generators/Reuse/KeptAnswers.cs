using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Reuse;

/// <summary>
/// Keeps what analyzers have read from types and methods, from one compilation of a project to the next. Safe for use by many threads.
/// </summary>
/// <remarks>
/// A question is a static method that reads no more than <see cref="Extractions{TSymbol, TModel}"/> allows an extractor. Its answer must
/// hold no symbols, syntax or locations. Comparing two compilations decides what is kept, so they may come in any order.
/// </remarks>
internal sealed class KeptAnswers
{
    private static readonly ConditionalWeakTable<Compilation, KeptAnswers> OfCompilations = new();
    private static readonly ConditionalWeakTable<object, StrongBox<AnswerTable?>> OfProjects = new();

    private readonly Compilation _compilation;
    private readonly Lazy<AnswerTable> _table;
    private readonly Dictionary<ISymbol, Answers?> _bySymbol = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ulong> _takenKeys = [];

    private KeptAnswers(Compilation compilation)
    {
        _compilation = compilation;
        _table = new(ContinueProject);
    }

    public static KeptAnswers For(Compilation compilation) => OfCompilations.GetValue(compilation, static key => new KeptAnswers(key));

    /// <summary>Whether the symbol has one of <see cref="Attributes"/>.</summary>
    public bool Has(ISymbol symbol, string attribute) => Array.IndexOf(Ask(symbol, Attributes.NamesOn), attribute) >= 0;

    public TAnswer Ask<TSymbol, TAnswer>(TSymbol symbol, Func<TSymbol, TAnswer> question)
        where TSymbol : ISymbol
    {
        var answers = AnswersOf(symbol);
        if (answers?.Find(question) is TAnswer kept) return kept;

        var answer = question(symbol);
        answers?.Add(question, answer);
        return answer;
    }

    /// <summary>Runs an extractor. Findings have locations, so a model is kept only if there were none.</summary>
    public TModel? Extract<TSymbol, TModel>(TSymbol symbol, Func<TSymbol, Compilation, Problems, TModel?> extractor, Problems problems)
        where TSymbol : ISymbol
        where TModel : class
    {
        var answers = AnswersOf(symbol);
        if (answers?.Find(extractor) is TModel kept) return kept;

        var found = new List<Diagnostic>();
        var model = extractor(symbol, _compilation, new Problems(found.Add));
        found.ForEach(problems.Add);
        if (found.Count == 0) answers?.Add(extractor, model);
        return model;
    }

    private AnswerTable ContinueProject()
    {
        // Analyzers are not told their project. An editor copies the options for each analysis, but has one provider for each project.
        var options = _compilation.Options;
        var latest = OfProjects.GetOrCreateValue((object?)options.SyntaxTreeOptionsProvider ?? options);
        var table = new AnswerTable(CompilationFacts.WithOwnOutput(_compilation), Volatile.Read(ref latest.Value));
        Volatile.Write(ref latest.Value, table);
        return table;
    }

    private Answers? AnswersOf(ISymbol symbol)
    {
        lock (_bySymbol)
        {
            if (_bySymbol.TryGetValue(symbol, out var answers)) return answers;

            // A method that is declared twice has two symbols, which must not share a model.
            if (Subject.Of(symbol) is { } subject && _takenKeys.Add(subject.Key)) answers = _table.Value.Of(subject);
            _bySymbol.Add(symbol, answers);
            return answers;
        }
    }
}
