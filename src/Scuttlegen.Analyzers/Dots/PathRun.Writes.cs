using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Dots;

/// <content>Writes to last-writer-wins registers and maps.</content>
internal sealed partial class PathRun
{
    /// <summary>The result of a call that writes or enumerates a CRDT; <see langword="null"/> for other calls.</summary>
    private Term? InvokeWrite(IInvocationOperation call, Term self, Term[] arguments, Scope scope)
    {
        var method = ContextForms.Resolve(call.TargetMethod);
        if (method.Name == "GetEnumerator")
            return self;
        var operands = arguments.Take(arguments.Length - 1);
        return StampedWrite.TakesStamp(method) ? Write(self, StampedWrite.Of(call, scope.Frame, [.. operands], arguments.Last())) : null;
    }

    /// <summary><c>With</c> merges a write into the state's member, even if it was made on an older value of that member.</summary>
    private Term MergeWrites(Term state, Term changed)
    {
        foreach (var held in state.Members)
        {
            if (changed.Members[held.Key].Writes is [.., var write] && !held.Value.Writes.Contains(write))
                changed = changed.With(held.Key, Write(held.Value, write));
        }

        return changed;
    }

    private Term Write(Term target, StampedWrite write)
    {
        var method = write.Call.TargetMethod;
        var mayLose = target.Writes.Exists(earlier => write.MayLoseTo(earlier) && !AreDifferent(write.Key, earlier.Key));
        if (mayLose && StampedWrite.TakesStamp(method) && _stepsLeft > 0)
            reading.Report(write.Call, write.Frame, method, write.Key is null ? "the same register" : "a key that may be the same");
        return target with { Id = new(), Writes = target.Writes.Add(write) };
    }

    private bool AreDifferent(Term? key, Term? other)
    {
        if (key is null || other is null)
            return false;
        if (key.Members.Any(part => other.Members.TryGetValue(part.Key, out var same) && AreDifferent(part.Value, same)))
            return true;
        return (key.Id, other.Id) switch
        {
            (IConvertible, IConvertible) => !key.Id.Equals(other.Id),
            (DistinctItem item, DistinctItem otherItem) when item.DiffersFrom(otherItem) => true,
            _ => IsRuledOut((key.Id, other.Id)) || IsRuledOut((other.Id, key.Id)),
        };
    }

    private bool IsRuledOut(object condition) => _conditions.TryGetValue(condition, out var holds) && !holds;
}
