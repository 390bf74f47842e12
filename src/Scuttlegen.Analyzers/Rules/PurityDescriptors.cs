using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>What the rules on purity say. <see cref="EffectAnalyzer"/> lists them with the effects that they report.</summary>
internal static class PurityDescriptors
{
    public static readonly DiagnosticDescriptor InputMutated = new(
        RuleIds.InputMutated,
        "Reducer changes its state or action in place",
        "{0} changes its arguments with '{1}' ({2}), so earlier states and checkpoints change, too; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "The state before an update is kept, in checkpoints and by subscribers, and the same action is reduced again in "
            + "every replay. A reducer returns a new state and leaves both as they were.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.InputMutated));

    public static readonly DiagnosticDescriptor StaticRead = new(
        RuleIds.StaticRead,
        "Reducer reads mutable static state",
        "{0} reads static state with '{1}' ({2}), which may have changed by the next replay; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "What a reducer reads from a static that somebody may write differs from peer to peer and from replay to replay.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.StaticRead));

    public static readonly DiagnosticDescriptor MutableEscapes = new(
        RuleIds.MutableEscapes,
        "Reducer puts a mutable object into the state",
        "{0} stores a mutable {1} ({2}), so code that reads the state can change it; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A state is shared by checkpoints, subscribers and all later states. A list or array in it can be changed by anyone "
            + "who has it, behind the log's back.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.MutableEscapes));

    public static readonly DiagnosticDescriptor LazyEscapes = new(
        RuleIds.LazyEscapes,
        "Reducer puts a lazily evaluated value into the state",
        "{0} stores an unevaluated {1} ({2}), which runs later, each time it is read; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "An iterator, a LINQ query or a delegate in the state runs when somebody looks at it: on another thread, at another "
            + "time, perhaps never; and it holds on to everything it captured.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.LazyEscapes));

    public static readonly DiagnosticDescriptor UnboundedRecursion = new(
        RuleIds.UnboundedRecursion,
        "Reducer recurses without a bound",
        "{0} recurses over the state or the action with '{1}' ({2}), and deeply nested data can overflow the stack, "
            + "which halts the history; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "How much stack there is differs from peer to peer. A history that runs out of it halts instead of skipping the "
            + "update, for skipping it would make states diverge.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.UnboundedRecursion));

    public static readonly DiagnosticDescriptor UnfinishedAnalysis = new(
        RuleIds.UnfinishedAnalysis,
        "Reducer is too large for the full analysis",
        "{0} runs too much code to follow all its objects, so changes of its arguments or of statics, and undefined orders, may go "
            + "unreported; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "The analysis of an entry point has a budget of steps. Past it, a quicker analysis still finds clocks, random values "
            + "and other calls, but follows objects through fewer members.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.UnfinishedAnalysis));
}
