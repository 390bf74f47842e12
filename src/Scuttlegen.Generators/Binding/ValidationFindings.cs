using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>Reports the validation attributes of actions that one store does not enforce for all peers.</summary>
internal static class ValidationFindings
{
    private const string CanBeSkipped = "the store has roles and no authority, so a dishonest peer can skip the check";
    private const string IsUnseen = "another source generator adds the attribute or declares its arguments";

    /// <param name="binding">The store with its actions.</param>
    /// <param name="store">Its class.</param>
    /// <param name="ownerOf">The declaration at which the findings of an action are reported.</param>
    /// <param name="add">Takes the findings.</param>
    public static void Report(
        StoreBinding binding, INamedTypeSymbol store, Func<ActionFacts, ISymbol> ownerOf, Action<ISymbol, Diagnostic> add)
    {
        var generated = new Lazy<string?>(() => GeneratedCodeOf(store, binding.Store));
        var distrustsPeers = binding.Store is { Access: not null, HasAuthority: false };
        foreach (var action in binding.Kinds.Concat(binding.LocalKinds).Select(static kind => kind.Action))
        {
            var rules = action.Validation.SelectMany(static type => type.Rules).ToList();
            if (distrustsPeers && !action.IsLocal && rules.Count > 0) Add(action, rules[0], CanBeSkipped);
            else if (rules.Find(IsMissing) is { } missing) Add(action, missing, IsUnseen);
        }

        bool IsMissing(MemberRule rule) => generated.Value?.Contains(TableEmitter.Literal(rule.Name)) == false;

        void Add(ActionFacts action, MemberRule rule, string reason)
        {
            var owner = ownerOf(action);
            var member = rule.Name.Substring(0, rule.Name.LastIndexOf('.'));
            add(owner, Diagnostic.Create(
                Descriptors.ActionValidation, owner.Locations[0], $"[{rule.Check.Name}]", member, action.ShortName, reason));
        }
    }

    private static string? GeneratedCodeOf(INamedTypeSymbol store, StoreModel model) => store.DeclaringSyntaxReferences
        .Select(static part => part.SyntaxTree)
        .FirstOrDefault(tree => tree.FilePath.EndsWith(model.Declaration.HintName + GossipGenerator.StoreSuffix, StringComparison.Ordinal))
        ?.ToString();
}
