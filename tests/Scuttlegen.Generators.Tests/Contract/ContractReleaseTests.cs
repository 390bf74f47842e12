using System.Text;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Contract;

namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>How a release merges its listing into the contract files.</summary>
public sealed class ContractReleaseTests
{
    private const string Header = "# wire contract 3\n";

    [Fact]
    public void New_lines_come_in_order_and_the_first_framework_wins() => Assert.Equal(
        [Header + "\"a\" A []\n# Stays.\n\"a b\" B [V:int32=]\n*STORE*\"s\"\n"],
        Written(Ship("# Stays.\n\"a b\" B []\n", null, "*STORE*\"s\"", "\"a b\" B [V:int32=]", "\"a\" A []", "\"a\" Other []")));

    [Fact]
    public void Only_reviewed_kinds_are_shipped_from_beside_an_unshipped_file() => Assert.Equal(
        [Header + "# Why.\n\"a\" A []\n", Header + "# Rest.\n"],
        Written(Ship("", "# Why.\n\"a\" A []\n# Rest.\n", "\"a\" A []", "\"b\" B [V:int32]", "*TYPE*\"b\" @0 enum E:int32(X=0)")));

    [Fact]
    public void Draws_are_dropped_unless_another_framework_has_them() => Assert.Equal(
        [Header + "# Stays.\n*DRAWS*\"s\" \"b\"\n"],
        Written(Ship(
            "# Stays.\n*DRAWS*\"s\" \"a\"\n*DRAWS*\"s\" \"b\"\n",
            null,
            "*DROPPED**DRAWS*\"s\" \"a\"",
            "*DROPPED**DRAWS*\"s\" \"b\"",
            "*DRAWS*\"s\" \"b\"")));

    [Fact]
    public void A_repeated_line_is_refused() => Assert.StartsWith(
        "shipped(3): error SCUT3015: ", Assert.Single(Ship("*STORE*\"s\"\n*STORE*\"s\"\n", null)), StringComparison.Ordinal);

    internal static List<string> Written(IEnumerable<string> steps) =>
    [
        .. steps.Select(static step => step.Split(' ')).Where(static words => words[0] is "create" or "replace")
            .Select(static words => Encoding.UTF8.GetString(Convert.FromBase64String(words[1]))),
    ];

    private static List<string> Ship(string shipped, string? unshipped, params string[] listing) =>
        ContractRelease.Steps(new(Read("shipped", shipped), Read("unshipped", unshipped)), listing, "app");

    private static ContractFile? Read(string path, string? body) => body is null ? null : new(path, SourceText.From(Header + body));
}
