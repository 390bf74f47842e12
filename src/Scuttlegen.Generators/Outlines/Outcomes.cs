using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Reuse;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Extracts all items with one attribute. Each gives a model, or else an omission that says why it has none.</summary>
internal sealed class Outcomes<TSymbol, TModel>
    where TSymbol : class, ISymbol
    where TModel : class, IEquatable<TModel>
{
    private readonly Extractions<TSymbol, Outcome> _extractions;

    /// <param name="describe">Gets an item without a model, and its first error if it has one.</param>
    public Outcomes(
        string attribute, Func<TSymbol, Compilation, Problems, TModel?> extract, Func<TSymbol, Compilation, string?, Omission?> describe)
    {
        _extractions = new(attribute, (symbol, compilation, ignored) =>
        {
            if (extract(symbol, compilation, ignored) is { } model) return new Outcome(model, null);

            // Only a failed extraction pays for its messages.
            var found = new List<Diagnostic>();
            extract(symbol, compilation, new Problems(found.Add));
            return new Outcome(null, describe(symbol, compilation, Reasons.OfFirstError(found)));
        });
    }

    /// <summary>Returns the models, and adds the other items to <paramref name="omissions"/>.</summary>
    public EquatableArray<TModel> Of(Compilation compilation, List<Omission> omissions, CancellationToken cancellationToken)
    {
        var outcomes = _extractions.Of(compilation, cancellationToken);
        omissions.AddRange(outcomes.Select(static outcome => outcome.Omission).OfType<Omission>());
        return outcomes.Select(static outcome => outcome.Model).OfType<TModel>().ToEquatableArray();
    }

    private sealed record Outcome(TModel? Model, Omission? Omission);
}
