using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Contract;
using static Scuttlegen.Generators.Binding.ContractText;

namespace Scuttlegen.Generators.Draws;

/// <summary>The contract's line for a <see cref="DrawSequence"/>.</summary>
/// <param name="Since">The first version of the application that the method serves.</param>
/// <param name="Calls">The <see cref="DrawCall.Text"/> of each draw.</param>
internal sealed record CallsLine(string Store, string Kind, int Since, string Name, IReadOnlyList<string> Calls, TextSpan Span = default)
{
    public string Key => FormattableString.Invariant($"{ContractEntry.Calls}{Quote(Store)} {Quote(Kind)} {Since} {Quote(Name)}");

    public bool IsNamed => Name[0] == '/';

    public static CallsLine Of(DrawSequence draws) =>
        new(draws.Owner.Store, draws.Owner.Kind, draws.Owner.Versions.Since, draws.Name, [.. draws.Calls.Select(static call => call.Text)]);

    public bool HasSeedOf(CallsLine other) => Store == other.Store && Kind == other.Kind && Name == other.Name;

    public string Print() => $"{Key} {string.Join(" ", Calls)}";
}
