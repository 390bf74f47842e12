using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Scuttlegen;

/// <summary>Tells the syntax of C# 14 from that of later versions. The compiler that runs this code may be newer than it is.</summary>
internal static class KnownSyntax
{
    private const LanguageVersion NewestVersion = (LanguageVersion)1400;

    // The values of SyntaxKind for nodes in Roslyn 4.14. Later versions also fill the gaps.
    private static readonly (int First, int Last)[] Kinds =
    [
        (8616, 8626), (8632, 8659), (8668, 8692), (8707, 8708), (8714, 8726), (8730, 8741), (8746, 8757), (8760, 8767), (8774, 8786),
        (8792, 8830), (8840, 8845), (8847, 8852), (8855, 8859), (8864, 8880), (8889, 8900), (8906, 8910), (8916, 8929), (9000, 9000),
        (9002, 9002), (9009, 9009), (9013, 9014), (9020, 9035), (9040, 9040), (9050, 9080),
    ];

    /// <summary>Whether the file's language version allows later syntax.</summary>
    public static bool MayBeNewer(SyntaxTree tree) => tree.Options is CSharpParseOptions { LanguageVersion: > NewestVersion };

    public static bool Contains(int kind) => Array.Exists(Kinds, range => kind >= range.First && kind <= range.Last);

    /// <summary>Whether the type is declared with later syntax, as a union is.</summary>
    public static bool IsNewer(ITypeSymbol type) =>
        type.DeclaringSyntaxReferences.Any(static part => MayBeNewer(part.SyntaxTree) && !Contains(part.GetSyntax().RawKind));
}
