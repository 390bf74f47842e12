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
    private static readonly Regex ReplayedBody = new(@"^(  (slice|root|guard).*) sha256 \w+$", RegexOptions.Multiline);

    public static string Constant(StoreBinding binding)
    {
        var firstKind = binding.Contract.IndexOf("\nkind ", StringComparison.Ordinal) + 1;
        var contract = binding.Contract.Substring(0, firstKind) + ReplayedBody.Replace(binding.Contract.Substring(firstKind), "$1");
        var kinds = binding.AllKinds.SelectMany(static kind => HookEmitter.FlagsOf(kind.Hooks).Append($"{kind.Action.Kind} {kind.Facts}"));
        var shape = StableHash.Of([contract, binding.Initial, .. kinds]);
        return $"private const string RestartAfterChangingActionsOrState = \"{shape}\";";
    }

    /// <summary>Hot Reload runs generators, but no analyzers. So a new use of a clock needs a restart, whose build reports it.</summary>
    public static string ConstantOfPeerSpecificUses(int count) =>
        FormattableString.Invariant($"private const int RestartToCheckUsesOfClocksAndRandomValues = {count};");
}
