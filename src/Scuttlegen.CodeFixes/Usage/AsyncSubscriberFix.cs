using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Wraps an async subscriber in a helper that starts each call after the one before it has ended.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(AsyncSubscriberFix))]
[Shared]
public sealed class AsyncSubscriberFix() : SinkFix(RuleIds.AsyncSubscriber)
{
    private const string Name = "OneAtATime";

    // Subscribers get one call at a time, so 'last' needs no lock.
    private const string Helper = """
        static Action<T> OneAtATime<T>(Func<T, Task> subscriber, bool onlyNewest)
        {
            var last = Task.CompletedTask;
            return async value =>
            {
                var before = last;
                var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                last = done.Task;
                await before;
                try
                {
                    // An exception from here is unhandled, so let the subscriber catch those that you expect.
                    if (!onlyNewest || last == done.Task)
                        await subscriber(value);
                }
                finally
                {
                    done.SetResult();
                }
            };
        }
        """;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetTypeInfo(sink, cancellation).ConvertedType is not INamedTypeSymbol { TypeArguments: [var value] })
            yield break;
        var isEvent = value.Name is "StoreEvent" or "Update" && Namespaces.IsOfToolkit(value);
        var helper = $"{Name}<{value.ToMinimalDisplayString(model, sink.SpanStart)}>";
        var option = isEvent ? "onlyNewest: false" : "onlyNewest: true";
        List<NodeEdit> edits = [new(sink, old => SyntaxFactory.ParseExpression($"{helper}({old}, {option})").WithTriviaFrom(old))];

        if (ReturnTypeOf(sink, model, cancellation) is { } type)
            edits.Add(new(type, static old => SyntaxFactory.ParseTypeName("Task").WithTriviaFrom(old)));
        if (model.LookupSymbols(sink.SpanStart, name: Name).IsEmpty)
            edits.Add(new(sink.Ancestors().First(static node => node is TypeDeclarationSyntax or CompilationUnitSyntax), WithHelper));

        var action = TypeReference.At(sink.SpanStart, "System", "Action", model);
        var task = TypeReference.At(sink.SpanStart, "System.Threading.Tasks", "Task", model);
        edits[0] = edits[0].With(action).With(task);
        yield return new Offer("Run the calls one at a time", "Scuttlegen.OneAtATime", FixKind.Safe, [.. edits]) { MustCompile = [Name] };
    }

    /// <summary>The <c>void</c> of an async method that only this subscription uses. Other callers would drop its task.</summary>
    private static TypeSyntax? ReturnTypeOf(SyntaxNode subscriber, SemanticModel model, CancellationToken cancellation)
    {
        var symbol = model.GetSymbolInfo(subscriber, cancellation).Symbol;
        if (symbol is not IMethodSymbol { IsAsync: true, CanBeReferencedByName: true, DeclaringSyntaxReferences: [var declared] })
            return null;
        if (References.To(symbol, model.Compilation, cancellation).Count() > 1)
            return null;
        return declared.GetSyntax(cancellation).ChildNodes().OfType<TypeSyntax>().FirstOrDefault();
    }

    private static SyntaxNode WithHelper(SyntaxNode holder)
    {
        var line = Layout.NewLineOf(holder).ToString();
        if (holder is TypeDeclarationSyntax type)
            return type.AddMembers(SyntaxFactory.ParseMemberDeclaration(Indent("private " + Helper, $"{Layout.IndentationOf(type)}    "))!);

        var function = SyntaxFactory.GlobalStatement(SyntaxFactory.ParseStatement(Indent(Helper, "")));
        return holder.InsertNodesAfter(holder.ChildNodes().OfType<GlobalStatementSyntax>().Last(), [function]);

        string Indent(string code, string blanks) => line + string.Concat(code.Split('\n').Select(text => blanks + text.TrimEnd() + line));
    }
}
