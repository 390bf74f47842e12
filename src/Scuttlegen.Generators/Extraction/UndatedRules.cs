using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Describes a rule or right that a store does not enforce until its <c>AllRulesSince</c> says since when it holds.</summary>
internal static class UndatedRules
{
    // The code fix reads the class of the store from this property.
    private const string StoreProperty = "UndatedStore";

    public static string ReasonIn(StoreModel store) =>
        $"'{store.Identifier}' does not say since which Version it holds, and stored updates may have been judged without it";

    public static string AdviceFor(StoreModel store) => "set AllRulesSince = 1 in [GossipStore] if the store is new; "
        + FormattableString.Invariant($"if it has stored updates, set Version = {store.Version + 1}, AllRulesSince = {store.Version + 1}");

    public static Diagnostic Describe(StoreModel store, Location? location, string attribute, string owner) => Diagnostic.Create(
        Descriptors.UncheckedValidation, location, ImmutableDictionary<string, string?>.Empty.Add(StoreProperty, store.Type),
        $"[{attribute}]", owner, ReasonIn(store), AdviceFor(store));
}
