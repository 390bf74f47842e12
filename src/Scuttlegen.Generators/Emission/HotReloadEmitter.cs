using System.Text.RegularExpressions;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Makes Hot Reload ask for a restart after an edit that an open store cannot follow. A store can replay its log with the new bodies of
/// reducers and guards. But it keeps the indices of kinds, what it knows of their slices, its first state, and its decoded and verified
/// updates. So the table gets a constant that depends on these: Hot Reload cannot change a constant.
/// </summary>
internal static class HotReloadEmitter
{
    private static readonly Regex ReplayedBody = new(@"^  (slice|root|guard).* sha256 \w+$");

    public static string Constant(StoreBinding binding, string[] contract)
    {
        var firstKind = Array.FindIndex(contract, static line => line.StartsWith("kind ", StringComparison.Ordinal));
        var lines = contract.Select((line, index) => index < firstKind ? line : WithoutReplayedBody(line));
        var kinds = binding.AllKinds.SelectMany(static kind => HookEmitter.FlagsOf(kind.Hooks).Append(Describe(kind)));
        var shape = StableHash.Of(lines.Append(binding.Initial).Concat(kinds));
        return $"private const string RestartAfterChangingActionsOrState = \"{shape}\";";
    }

    /// <summary>Hot Reload runs generators, but no analyzers. So a new use of a clock needs a restart, whose build reports it.</summary>
    public static string ConstantOfPeerSpecificUses(int count) =>
        FormattableString.Invariant($"private const int RestartToCheckUsesOfClocksAndRandomValues = {count};");

    private static string Describe(KindBinding kind) =>
        $"{kind.Action.Kind} {kind.Facts.Reads} {kind.Facts.Writes} {kind.Facts.RootWrites} {kind.Facts.Commutes}";

    private static string WithoutReplayedBody(string line) => ReplayedBody.IsMatch(line) ? line.Substring(0, line.LastIndexOf(' ')) : line;
}
