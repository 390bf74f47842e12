using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>
/// Runs a library's call of a member whose code is not read. As for calls in the source, type parameters say where objects flow, and
/// <c>Apis.txt</c> says the rest.
/// </summary>
internal sealed class PlatformObjects(CallRun call, Tables tables, IlMember callee, ObjectSet[] given, IlObject site)
{
    private readonly Heap _heap = call.Heap;
    private readonly Signature _signature = callee.Signature;
    private readonly ApiFlow _flow = tables.FlowOf(callee.Signature) ?? new(ApiFlows.None, []);
    private readonly ObjectSet[] _values = Array.ConvertAll(given, call.Heap.Load);

    /// <summary>The arguments and the results of callbacks, each with its declared type.</summary>
    private readonly List<(IlType Type, ObjectSet Value)> _sources = [];

    private ObjectSet First => _values.FirstOrDefault() ?? ObjectSet.None;

    private IlType Self => callee.Owner.With([.. callee.Owner.Arguments.Select(static (_, at) => IlType.Parameter(at, false))]);

    private IlType[] Types => field ??= _signature.HasThis ? [Self, .. _signature.Parameters] : _signature.Parameters;

    /// <summary>A pair stands for what it holds.</summary>
    public static bool IsPair(IlType type) => type.Name is "System.Collections.Generic.KeyValuePair`2" or PlatformCalls.Nullable;

    public ObjectSet Run()
    {
        if (RunSpecial() is { } special)
            return special;
        if (IsOpaque())
            return call.GiveAway(given, callee);
        _sources.AddRange(Types.Zip(_values, static (type, value) => (Type: type, value))
            .Where(static source => CallbackOf(source.Type) is null && source.Type.Name != IlType.ReferenceName));
        for (var index = 0; index < Types.Length; index++)
            RunCallback(index);
        if (_signature.IsConstructor)
            return Construct();
        if (_signature.HasThis && callee.Owner.ShortName is "IDisposable" or "IComparer" or "IComparable" or "IEquatable")
            return call.Dispatch(callee, given, site);
        foreach (var index in ChangedInputs().Where(index => index < given.Length))
            ChangeInput(index);
        for (var index = 0; index < Types.Length; index++)
            AssignOutput(index);
        return Result();
    }

    private static bool IsView(IlType type) => type.ShortName is "Span" or "ReadOnlySpan" or "Memory" or "ArraySegment";

    private static IEnumerable<IlType> ParametersIn(IlType type) => type.IsParameter ? [type] : type.Arguments.SelectMany(ParametersIn);

    private static (IEnumerable<IlType> Takes, IlType Returns)? CallbackOf(IlType type) => type.ShortName switch
    {
        "Func" or "Converter" => (type.Arguments.Take(type.Arguments.Length - 1), type.Arguments.Last()),
        "Action" or "Predicate" => (type.Arguments, IlType.Unknown),
        "Comparison" => (type.Arguments.Concat(type.Arguments), IlType.Unknown),
        _ => null,
    };

    private ObjectSet? RunSpecial()
    {
        switch (callee.Owner.ShortName, callee.Name)
        {
            case ("Object", "MemberwiseClone") or ("Array", "Clone"):
                var copy = _heap.Create(site, "copy");
                _heap.Write(copy, IlField.Original, First);
                return copy;
            case ("ICloneable", "Clone"):
                return call.Dispatch(callee, given, site);
            case ("Delegate", "Combine"):
                return First.Or(_values.Last());
            case ("ValueTuple", ".ctor"):
                for (var index = 1; index < given.Length; index++)
                    _heap.Write(given[0], IlField.Of(callee.Owner, FormattableString.Invariant($"Item{index}")), given[index]);
                return ObjectSet.None;
            case ("[,]", "Get") or ("IEnumerator", "get_Current"):
                return call.IsScalar(callee.Returns) ? ObjectSet.None : _heap.Read(First, IlField.Elements);
            case (_, "InlineArrayElementRef" or "InlineArrayFirstElementRef"):
                return _heap.AddressOf(given[0], IlField.Elements);
            default:
                return null;
        }
    }

    /// <summary>Reflection, pointers and the state machine of an async method can change any object that they get.</summary>
    private bool IsOpaque() => callee is { Name: "Start", Arguments.Length: 1 }
        || callee.Owner.ShortName is "Unsafe" or "Marshal"
        || (callee.Name is "SetValue" or "Invoke" or "InvokeMember" or "DynamicInvoke"
            && tables.Judge(_signature.Id)?.Category == EffectCategory.Reflection);

    private void RunCallback(int index)
    {
        if (CallbackOf(Types[index]) is var (takes, returns))
            _sources.Add((returns, call.Invoke(_values[index], [.. takes.Select(ValueOf)], site)));
    }

    private ObjectSet Construct()
    {
        _sources.RemoveAt(0);
        call.ChangeAt(given[0]);
        if (given[0].Any(static one => one.Kind == ObjectKind.Address))
            _heap.Store(given[0], IsView(Self) ? _values[1] : ValueOf(Self));
        else
            _heap.Write(First, IlField.Elements, ContentsOf(Self));
        return ObjectSet.None;
    }

    private IEnumerable<int> ChangedInputs()
    {
        if (_flow.Kinds.HasFlag(ApiFlows.Mutates))
            return _flow.Mutated.DefaultIfEmpty();
        if (_flow.Kinds.HasFlag(ApiFlows.Reads) || !_signature.HasThis || !_signature.ReturnsVoid || callee.Name == "Deconstruct")
            return [];
        return [callee.Name == "CopyTo" ? 1 : 0];
    }

    private void ChangeInput(int index)
    {
        var type = callee.Close(Types[index]);
        var isPlace = type.IsValueType || type.Name == IlType.ReferenceName || _values[index].Count == 0;
        if (isPlace && !IsView(type) && given[index].Any(static one => one.Kind == ObjectKind.Address))
        {
            if (callee.Name is not ("CompareExchange" or "EnsureInitialized"))
                call.ChangeAt(given[index]);
            return;
        }

        foreach (var target in _values[index].Where(one => !IsCache(one)))
            call.Change([target], target.Type.IsUnknown ? type : target.Type, callee.Title);
        var added = type.Name == "[,]" ? _values.Last() : ContentsOf(Types[index]);
        _heap.Write(_values[index], IlField.Elements, type.Name == "System.Array" ? call.ElementsOf(First, site) : added);
    }

    private bool IsCache(IlObject target) =>
        target.Key is IlField field && call.DeclarationOf(field.Owner) is { } owner && Caches.IsTable(owner, field.Name);

    private void AssignOutput(int index)
    {
        if (Types[index].Name != IlType.ReferenceName)
            return;
        var isOut = callee.Name.StartsWith("Try", StringComparison.Ordinal) || callee.Name is "Deconstruct" or "Remove";
        if (isOut || (callee.Owner.ShortName == "Interlocked" && callee.Name is not ("CompareExchange" or "Read")))
            call.ChangeAt(given[index]);
        if (isOut || callee.Owner.ShortName == "Interlocked")
            _heap.Store(given[index], ValueOf(Types[index].Referent));
    }

    private ObjectSet Result()
    {
        if (_signature.Returns.Name == IlType.ReferenceName)
            return _heap.AddressOf(First, IlField.Elements);
        if (_signature.ReturnsVoid || call.IsScalar(callee.Returns))
            return ObjectSet.None;
        return _flow.Kinds.HasFlag(ApiFlows.View) || IsView(_signature.Returns) ? First : ValueOf(_signature.Returns);
    }

    /// <summary>A value of a type of the signature, made of the sources.</summary>
    private ObjectSet ValueOf(IlType type)
    {
        if (type.IsParameter && call.IsScalar(callee.Close(type)))
            return ObjectSet.None;
        if (type.IsParameter)
            return ObjectSet.Of(_sources.SelectMany(one => Find(type, one.Type, one.Value)));
        var contents = ContentsOf(type);
        if (IsPair(type) || call.IsScalar(type))
            return contents;
        var created = _heap.Create(site, type);
        _heap.Write(created, IlField.Elements, type.ShortName == "ILookup" ? contents.Or(created) : contents);
        for (var index = 0; type.ShortName == "ValueTuple" && index < type.Arguments.Length; index++)
            _heap.Write(created, IlField.Of(type, FormattableString.Invariant($"Item{index + 1}")), ValueOf(type.Arguments[index]));
        return created;
    }

    private ObjectSet ContentsOf(IlType type) => type.ShortName == "IEnumerator" || callee.Name is "Cast" or "OfType"
        ? call.ElementsOf(First, site)
        : ObjectSet.Of(type.Arguments.SelectMany(ValueOf));

    /// <summary>The objects in a value that have the type of a type parameter.</summary>
    private ObjectSet Find(IlType parameter, IlType type, ObjectSet value)
    {
        if (!ParametersIn(type).Contains(parameter) || type.ShortName.EndsWith("Comparer", StringComparison.Ordinal))
            return ObjectSet.None;
        return type.IsParameter || IsPair(type) ? value : call.ElementsOf(value, site);
    }
}
