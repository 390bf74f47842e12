using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Dots;

/// <content>Writes to last-writer-wins registers and maps.</content>
internal sealed partial class PathRun
{
    /// <summary>The result of a call that writes or enumerates a CRDT; <see langword="null"/> for other calls.</summary>
    private Term? InvokeWrite(IInvocationOperation call, Term self, Term[] arguments, Scope scope)
    {
        var method = call.TargetMethod;
        if (method.Name == "GetEnumerator")
            return self;
        var operands = arguments.Take(arguments.Length - 1);
        if (StampedWrite.TakesContext(method))
            return arguments[0].After(StampedWrite.Of(method, [.. operands.Skip(1)], Member(arguments.Last(), "Stamp")));
        if (!StampedWrite.TakesStamp(method))
            return null;

        var write = StampedWrite.Of(method, [.. operands], arguments.Last());
        var mayLose = self.Writes.Exists(earlier => write.MayLoseTo(earlier) && !AreDifferent(write.Key, earlier.Key));
        if (mayLose && _stepsLeft > 0)
            reading.Report(call, scope.Frame, method, write.Key is null ? "the same register" : "a key that may be the same");
        return self.After(write);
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
