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

    private SignatureValues Outputs => field ??= new(call, callee, First, site);

    private ObjectSet First => _values.FirstOrDefault() ?? ObjectSet.None;

    private IlType Self => callee.Owner.With([.. callee.Owner.Arguments.Select(static (_, at) => IlType.Parameter(at, false))]);

    private IlType[] Types => field ??= _signature.HasThis ? [Self, .. _signature.Parameters] : _signature.Parameters;

    private bool MayBeImplementedByLibrary =>
        _signature.HasThis && callee.Owner.ShortName is "IDisposable" or "IComparer" or "IComparable" or "IEquatable";

    public ObjectSet Run()
    {
        if (RunSpecial() is { } special)
            return special;
        if (IsOpaque())
            return call.GiveAway(given, callee);

        AddArguments();
        RunCallbacks();
        if (_signature.IsConstructor)
            return Construct();
        if (MayBeImplementedByLibrary)
            return call.Dispatch(callee, given, site);

        ChangeInputs();
        AssignReferences();
        return Result();
    }

    private static bool IsView(IlType type) => type.ShortName is "Span" or "ReadOnlySpan" or "Memory" or "ArraySegment";

    private static bool IsByReference(IlType type) => type.Name == IlType.ReferenceName;

    private static bool HasAddress(ObjectSet value) => value.Any(static one => one.Kind == ObjectKind.Address);

    private static (IEnumerable<IlType> Takes, IlType Returns)? CallbackOf(IlType type) => type.ShortName switch
    {
        "Func" or "Converter" => (type.Arguments.Take(type.Arguments.Length - 1), type.Arguments.Last()),
        "Action" or "Predicate" => (type.Arguments, IlType.Unknown),
        "Comparison" => (type.Arguments.Concat(type.Arguments), IlType.Unknown),
        _ => null,
    };

    /// <summary>Runs the members whose signatures do not show where objects flow.</summary>
    private ObjectSet? RunSpecial() => (callee.Owner.ShortName, callee.Name) switch
    {
        ("Object", "MemberwiseClone") or ("Array", "Clone") => CopyReceiver(),
        ("ICloneable", "Clone") => call.Dispatch(callee, given, site),
        ("Delegate", "Combine") => First.Or(_values.Last()),
        ("ValueTuple", ".ctor") => ConstructTuple(),
        ("[,]", "Get") or ("IEnumerator", "get_Current") => ReadElement(),
        (_, "InlineArrayElementRef" or "InlineArrayFirstElementRef") => _heap.AddressOf(given[0], IlField.Elements),
        _ => null,
    };

    private ObjectSet CopyReceiver()
    {
        var copy = _heap.Create(site, "copy");
        _heap.Write(copy, IlField.Original, First);
        return copy;
    }

    private ObjectSet ConstructTuple()
    {
        for (var index = 1; index < given.Length; index++)
            _heap.Write(given[0], SignatureValues.ItemOf(callee.Owner, index), given[index]);
        return ObjectSet.None;
    }

    private ObjectSet ReadElement() => call.Types.IsScalar(callee.Returns) ? ObjectSet.None : _heap.Read(First, IlField.Elements);

    /// <summary>Whether the callee can change any object that it gets.</summary>
    private bool IsOpaque()
    {
        var startsAsyncMethod = callee is { Name: "Start", Arguments.Length: 1 };
        var usesPointers = callee.Owner.ShortName is "Unsafe" or "Marshal";
        return startsAsyncMethod || usesPointers || ActsByReflection();
    }

    private bool ActsByReflection() =>
        callee.Name is "SetValue" or "Invoke" or "InvokeMember" or "DynamicInvoke"
        && tables.Judge(_signature.Id)?.Category == EffectCategory.Reflection;

    private void AddArguments()
    {
        foreach (var (type, value) in Types.Zip(_values, static (type, value) => (type, value)))
        {
            if (CallbackOf(type) is null && !IsByReference(type))
                Outputs.AddSource(type, value);
        }
    }

    private void RunCallbacks()
    {
        for (var index = 0; index < Types.Length; index++)
        {
            if (CallbackOf(Types[index]) is not var (takes, returns))
                continue;
            var result = call.Invoke(_values[index], [.. takes.Select(Outputs.ValueOf)], site);
            Outputs.AddSource(returns, result);
        }
    }

    private ObjectSet Construct()
    {
        Outputs.RemoveReceiver();
        call.ChangeAt(given[0]);
        if (HasAddress(given[0]))
            _heap.Store(given[0], IsView(Self) ? _values[1] : Outputs.ValueOf(Self));
        else
            _heap.Write(First, IlField.Elements, Outputs.ContentsOf(Self));
        return ObjectSet.None;
    }

    private void ChangeInputs()
    {
        var initializesLazily = callee.Name is "CompareExchange" or "EnsureInitialized";
        foreach (var index in ChangedInputs().Where(index => index < given.Length))
        {
            var type = callee.Close(Types[index]);
            if (!IsChangedInPlace(index, type))
                ChangeObjects(index, type);
            else if (!initializesLazily)
                call.ChangeAt(given[index]);
        }
    }

    private IEnumerable<int> ChangedInputs()
    {
        if (_flow.Kinds.HasFlag(ApiFlows.Mutates))
            return _flow.Mutated.DefaultIfEmpty();
        if (_flow.Kinds.HasFlag(ApiFlows.Reads))
            return [];

        // An instance method without a result is called to change something.
        if (_signature is not { HasThis: true, ReturnsVoid: true })
            return [];
        return callee.Name switch
        {
            "Deconstruct" => [],
            "CopyTo" => [1],
            _ => [0],
        };
    }

    /// <summary>Whether the change is one of the field or variable that holds the input.</summary>
    private bool IsChangedInPlace(int index, IlType type)
    {
        if (IsView(type) || !HasAddress(given[index]))
            return false;
        return type.IsValueType
            || IsByReference(type)
            || _values[index].Count == 0;
    }

    private void ChangeObjects(int index, IlType type)
    {
        foreach (var target in _values[index].Where(one => !IsCache(one)))
            call.Change([target], target.Type.IsUnknown ? type : target.Type, callee.Title);
        var added = type.Name switch
        {
            "[,]" => _values.Last(),
            "System.Array" => call.ElementsOf(First, site),
            _ => Outputs.ContentsOf(Types[index]),
        };
        _heap.Write(_values[index], IlField.Elements, added);
    }

    private bool IsCache(IlObject target) =>
        target.Key is IlField field
        && call.Types.DeclarationOf(field.Owner) is { } owner
        && Caches.IsTable(owner, field.Name);

    private void AssignReferences()
    {
        var hasOutParameters = callee.Name.StartsWith("Try", StringComparison.Ordinal) || callee.Name is "Deconstruct" or "Remove";
        if (!hasOutParameters && callee.Owner.ShortName != "Interlocked")
            return;
        var isChange = callee.Name is not ("CompareExchange" or "Read");
        for (var index = 0; index < Types.Length; index++)
        {
            if (!IsByReference(Types[index]))
                continue;
            if (isChange)
                call.ChangeAt(given[index]);
            _heap.Store(given[index], Outputs.ValueOf(Types[index].Referent));
        }
    }

    private ObjectSet Result()
    {
        if (IsByReference(_signature.Returns))
            return _heap.AddressOf(First, IlField.Elements);
        if (_signature.ReturnsVoid || call.Types.IsScalar(callee.Returns))
            return ObjectSet.None;
        var returnsView = _flow.Kinds.HasFlag(ApiFlows.View) || IsView(_signature.Returns);
        return returnsView ? First : Outputs.ValueOf(_signature.Returns);
    }
}
