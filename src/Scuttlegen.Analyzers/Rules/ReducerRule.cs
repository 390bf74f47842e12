using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>
/// A rule on the operations of reducers and of the helpers they call. It reports at the reducer's own line, with the operation itself as
/// additional location; the message begins with the entry point, and ends with the path. <see cref="ReducerAnalyzer"/> runs them all.
/// </summary>
internal abstract class ReducerRule(DiagnosticDescriptor descriptor, bool needsCrdts)
{
    public DiagnosticDescriptor SupportedDiagnostic { get; } = descriptor;

    public bool NeedsCrdts { get; } = needsCrdts;

    /// <summary>Looks at the whole body of the entry point or of a helper, before its steps are visited.</summary>
    public virtual void Enter(Frame frame, Reading reading)
    {
    }

    /// <summary>Looks at one of the <see cref="Body.Steps"/> of the entry point or of a helper.</summary>
    public virtual void Visit(IOperation operation, Frame frame, Reading reading)
    {
    }

    /// <summary>Whether the rule is about this kind of entry point.</summary>
    public virtual bool Concerns(EntryKind kind) => true;

    /// <summary>One entry point being looked at.</summary>
    public sealed class Reading(SymbolAnalysisContext context, DiagnosticDescriptor descriptor, string entry, CrdtTypes? crdts, ValueReader values)
    {
        private readonly HashSet<(SyntaxNode, string)> _reported = [];

        public CrdtTypes? Crdts { get; } = crdts;

        public ValueReader Values { get; } = values;

        public StateTypes States => StateTypes.For(context.Compilation);

        public Commutation.ReducerIndex Reducers => Commutation.ReducerIndex.For(context.Compilation);

        public Compilation Compilation => context.Compilation;

        public AnalyzerOptions Options => context.Options;

        public CancellationToken Cancellation => context.CancellationToken;

        public List<(IOperation Operation, Frame Frame)> SourcesOf(IOperation value, Frame frame) => Values.SourcesOf(value, frame, Cancellation);

        public Roots RootsOf(IOperation value, Frame frame) => Values.RootsOf(value, frame, Cancellation);

        /// <summary>The calls in a body and in its helpers, also in the methods of a <c>[CrdtState]</c>. Each helper counts once.</summary>
        public IEnumerable<(IInvocationOperation Call, Frame Frame)> CallsFrom(Frame entry)
        {
            var seen = new HashSet<IMethodSymbol>(SymbolEqualityComparer.Default);
            List<Frame> frames = [entry];
            for (var index = 0; index < frames.Count; index++)
            {
                foreach (var call in frames[index].Body.Steps.OfType<IInvocationOperation>())
                {
                    yield return (call, frames[index]);
                    if (Values.Enter(call, frames[index], entersStates: true, Cancellation) is { } callee && seen.Add(callee.Method))
                        frames.Add(callee);
                }
            }
        }

        public void Report(IOperation at, Frame frame, string sink, params string[] more) =>
            Report(descriptor.DefaultSeverity, at, at, frame, sink, more);

        /// <summary>The last additional location is <paramref name="source"/>, from which <paramref name="at"/> has its value.</summary>
        public void Report(DiagnosticSeverity severity, IOperation at, IOperation source, Frame frame, string sink, params string[] more)
        {
            var site = frame.SiteOf(at).Syntax;
            if (_reported.Add((site, sink)))
            {
                var places = new[] { at.Syntax, source.Syntax }.Distinct().Select(static node => node.GetLocation());
                context.Report(Diagnostic.Create(
                    descriptor, Sites.LocationOf(site), severity, places, properties: null, [entry, sink, frame.PathTo(sink), .. more]));
            }
        }

        public void Report(IOperation at, Frame frame, ISymbol sink, params string[] more) => Report(at, frame, MemberNames.Of(sink), more);
    }
}
