using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Objects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Runs calls into libraries by their code. The analysis that goes by signatures only notes that there are such calls.</summary>
internal sealed class ReadCalls(Interpreter interpreter, MemberRun run, KnownObjects objects, Mutations mutations)
{
    private LibraryObjects Library => run.Apis.Libraries.Objects;

    /// <returns>The result; <see langword="null"/> if the signature has to decide.</returns>
    public Value? TryRun(ApiCall api, FlowState state)
    {
        if (SummaryOf(api) is not { } summary)
            return null;
        if (!run.Context.ReadsLibraries)
        {
            Note(api, summary);
            return null;
        }

        var call = new LibraryCall(interpreter, run, objects, mutations, api, summary, state);
        var result = call.Run();
        call.ReportChanges();
        if (summary.Stores.Length > 0 && api.Receiver.IsMadeHere)
            UpdateElements(api, state);
        return result;
    }

    private void Note(ApiCall api, CallSummary summary)
    {
        // Objects that come from a library's static fields have no node.
        var returnsUnknown = summary.Result.Count == 0 && !run.Types.IsScalar(api.Method.ReturnType);
        var changesUnknown = api.Receiver.IsNone && summary.Changes.Length > 0;
        if (api.IsStatic ? returnsUnknown : changesUnknown)
            run.Note(LibraryUse.ReadsStatic);
        var isInitializer = api.Method.MethodKind == MethodKind.Constructor || api.Method.IsInitOnly;
        if (summary.Changes.Any(change => !isInitializer || change.Target is not { Kind: ObjectKind.Input, Key: 0 }))
            run.Note(LibraryUse.PassesObject | LibraryUse.ChangesObject);
        else if (api.Method.ReturnsVoid || !run.Types.IsScalar(api.Method.ReturnType) || !api.Arguments.IsEmpty || api.Method.ReturnsByRef)
            run.Note(LibraryUse.PassesObject);
    }

    private CallSummary? SummaryOf(ApiCall api)
    {
        var isVirtual = !api.IsStatic && api.Method is { IsVirtual: true } or { IsAbstract: true } or { IsOverride: true }
            && api.Place?.Syntax is not BaseExpressionSyntax;
        return Library.SummaryOf(api.Method, MemberUse.Strip(api.Place)?.Type, isVirtual, run.Cancellation);
    }

    /// <summary>Loops and queries in the source ask for the elements of a collection, which a library keeps in private fields.</summary>
    private void UpdateElements(ApiCall api, FlowState state)
    {
        var enumerate = Subtypes.Bases(api.Method.ContainingType).SelectMany(static type => type.GetMembers("GetEnumerator"))
            .OfType<IMethodSymbol>().FirstOrDefault();
        if (enumerate is null)
            return;
        var call = new ApiCall(enumerate, api.Operation, api.Receiver, null, [], []);
        if (SummaryOf(call) is not { } summary)
            return;
        var enumerator = new LibraryCall(interpreter, run, objects, mutations, call, summary, state).Run();
        mutations.Put(api.Receiver, state.Read(enumerator, null), state);
    }
}
