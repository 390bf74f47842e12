using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>
/// Makes values for the types in a generic signature. Objects that enter a call as a <c>T</c> may leave it wherever a <c>T</c> does.
/// </summary>
internal sealed class SignatureValues(CallRun call, IlMember callee, ObjectSet firstInput, IlObject site)
{
    private readonly List<(IlType Type, ObjectSet Value)> _sources = [];

    public static IlField ItemOf(IlType tuple, int number) => IlField.Of(tuple, FormattableString.Invariant($"Item{number}"));

    /// <summary>Adds an argument or the result of a callback, with its declared type.</summary>
    public void AddSource(IlType type, ObjectSet value) => _sources.Add((type, value));

    public void RemoveReceiver() => _sources.RemoveAt(0);

    public ObjectSet ValueOf(IlType type)
    {
        if (type.IsParameter)
            return ValueOfParameter(type);
        var contents = ContentsOf(type);
        if (IlTypeFacts.IsPair(type) || call.Types.IsScalar(type))
            return contents;
        return Create(type, contents);
    }

    public ObjectSet ContentsOf(IlType type)
    {
        var isCast = callee.Name is "Cast" or "OfType";
        if (isCast || type.ShortName == "IEnumerator")
            return call.ElementsOf(firstInput, site);
        return ObjectSet.Of(type.Arguments.SelectMany(ValueOf));
    }

    private ObjectSet Create(IlType type, ObjectSet contents)
    {
        var created = call.Heap.Create(site, type);

        // A lookup also stands for its groups.
        call.Heap.Write(created, IlField.Elements, type.ShortName == "ILookup" ? contents.Or(created) : contents);
        if (type.ShortName == "ValueTuple")
        {
            for (var index = 0; index < type.Arguments.Length; index++)
                call.Heap.Write(created, ItemOf(type, index + 1), ValueOf(type.Arguments[index]));
        }

        return created;
    }

    private ObjectSet ValueOfParameter(IlType parameter)
    {
        if (call.Types.IsScalar(callee.Close(parameter)))
            return ObjectSet.None;
        return ObjectSet.Of(_sources
            .Where(source => Supplies(source.Type, parameter))
            .SelectMany(source => Unwrap(source.Type, source.Value)));
    }

    private ObjectSet Unwrap(IlType type, ObjectSet value)
    {
        var isBare = type.IsParameter || IlTypeFacts.IsPair(type);
        return isBare ? value : call.ElementsOf(value, site);
    }

    private static bool Supplies(IlType type, IlType parameter) =>
        ParametersIn(type).Contains(parameter) && !type.ShortName.EndsWith("Comparer", StringComparison.Ordinal);

    private static IEnumerable<IlType> ParametersIn(IlType type) => type.IsParameter ? [type] : type.Arguments.SelectMany(ParametersIn);
}
