using System.Collections.Immutable;
using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Libraries.Metadata;
using static Scuttlegen.Analyzers.Libraries.Objects.IlTypeFacts;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Follows objects through one call from the source. Each callee is run where it is called, within one budget.</summary>
internal sealed class CallRun(Linker linker, Tables tables, CancellationToken cancellation)
{
    private const int MaxSteps = 300_000;
    private const int MaxDepth = 32;
    private const int MaxSiteDepth = 4 * MaxDepth;
    private const int StepsPerClass = 8;

    private readonly List<ObjectChange> _changes = [];
    private readonly Dictionary<IlObject, ObjectSet[]> _callbacks = [];
    private readonly List<IlMember> _running = [];

    public Linker Linker => linker;

    public IlTypeFacts Types { get; } = new(linker);

    public Heap Heap { get; } = new();

    public bool IsOverdrawn => Heap.Steps > MaxSteps;

    public CallSummary Summarize(IlMember member, IlType receiver, bool isVirtual)
    {
        ObjectSet[] inputs = [.. InputTypesOf(member, receiver).Select(InputOf)];
        var site = Heap.Get(ObjectKind.Created, null, "call");
        var result = Call(member, inputs, isVirtual, site);
        EnumerateResult(member, result, site);
        if (IsOverdrawn)
            GiveAway(inputs, member);

        return new CallSummary(
            result,
            [.. _changes.Distinct()],
            [.. StoresVisibleToCaller(result)],
            [.. _callbacks.Select(static pair => (pair.Key, pair.Value))]);
    }

    public ObjectSet Create(IlMember constructor, ObjectSet[] arguments, IlObject site)
    {
        // A delegate is its method, and holds its target.
        if (constructor.Signature.Parameters is [_, { Name: "System.IntPtr" }])
        {
            Heap.Write(arguments[1], IlField.Elements, arguments[0]);
            return arguments[1];
        }

        if (IsPair(constructor.Owner))
            return ObjectSet.Of(arguments.SelectMany(static one => one));
        var created = Heap.Create(site, "new", constructor.Owner);
        Call(constructor, [created, .. arguments], isVirtual: false, site);
        return created;
    }

    public ObjectSet Call(IlMember callee, ObjectSet[] arguments, bool isVirtual, IlObject site)
    {
        cancellation.ThrowIfCancellationRequested();
        if (IsOverdrawn || InvolvesNoObject(callee, arguments))
            return ObjectSet.None;
        if (Types.InvokesDelegate(callee))
            return CallDelegate(callee, arguments, site);
        if (IsPlatform(callee.Owner) || tables.Lists(callee.Signature))
            return new PlatformObjects(this, tables, callee, arguments, site).Run();
        if (linker.Find(callee) is not var (method, member))
            return GiveAway(arguments, callee);
        if (isVirtual && method.IsVirtual)
            return Dispatch(member, arguments, site);
        if (!CanRun(method, arguments))
            return GiveAway(arguments, callee);
        return RunBody(method, member, arguments, site);
    }

    public ObjectSet Invoke(ObjectSet delegates, ObjectSet[] arguments, IlObject site) => AnyOf(delegates, code => code switch
    {
        { Key: IlMember { Name: not "Invoke" } method } => InvokeMethod(code, method, arguments, site),
        { IsCallers: true } => NoteCallback(code, arguments),
        _ => ObjectSet.None,
    });

    public ObjectSet ElementsOf(ObjectSet sequences, IlObject site) => sequences.Map(new SequenceReader(this, site).ElementsOf);

    /// <summary>Notes a write through addresses. A struct is part of the object that holds it.</summary>
    public void ChangeAt(ObjectSet addresses)
    {
        foreach (var address in addresses.Where(static one => one.Kind == ObjectKind.Address))
        {
            var holder = ObjectSet.Of(address.Parent!);
            if (address.Parent!.Kind == ObjectKind.Address)
                ChangeAt(holder);
            else if (address.Key is IlField { Owner.IsUnknown: false } field)
                Change(holder, field.Owner, $"{field.Owner.ShortName}.{field.SourceName}");
            else
                Change(holder, address.Parent.Type, "an element");
        }
    }

    public void Change(IEnumerable<IlObject> targets, IlType type, string name, ChangeKind kind = ChangeKind.Seen) =>
        _changes.AddRange(targets.Where(static one => one.IsCallers).Select(target => new ObjectChange(target, type, name, kind)));

    /// <summary>Notes that code which cannot be read gets these objects.</summary>
    public ObjectSet GiveAway(ObjectSet[] arguments, IlMember callee)
    {
        Change(Heap.Reach(arguments.SelectMany(Heap.Load)), IlType.Unknown, callee.Title, ChangeKind.Unknown);
        return ObjectSet.None;
    }

    /// <summary>Runs the methods with which libraries fill a slot for these receivers.</summary>
    public ObjectSet Dispatch(IlMember slot, ObjectSet[] arguments, IlObject site)
    {
        var receivers = Heap.Load(arguments[0]);
        if (receivers.Count == 0)
            receivers = Heap.Create(site, "static");
        var targets = receivers
            .SelectMany(receiver => TargetsOf(slot, receiver), static (receiver, target) => (Receiver: receiver, Target: target))
            .ToLookup(static pair => pair.Target, static pair => pair.Receiver);
        if (!IsPlatform(slot.Owner))
        {
            if (targets.Count == 0)
                return GiveAway(arguments, slot);
            if (receivers.Any(static one => one.IsCallers))
                Change(arguments.SelectMany(Heap.Load), slot.Owner, slot.Title, ChangeKind.IfOverridden);
        }

        return AnyOf(targets, target =>
        {
            var takesAddress = Types.DeclarationOf(target.Key.Owner) is { IsStruct: true };
            var receiver = takesAddress ? arguments[0] : ObjectSet.Of(target);
            return Call(target.Key, [receiver, .. arguments.Skip(1)], isVirtual: false, site);
        });
    }

    private IEnumerable<IlMember> TargetsOf(IlMember slot, IlObject receiver)
    {
        var classes = PossibleClassesOf(receiver, slot.Owner);
        Heap.Steps += StepsPerClass * classes.Length;
        return classes
            .Select(one => linker.Override(one, slot) ?? slot)
            .Where(static target => !IsPlatform(target.Owner));
    }

    private IlType[] PossibleClassesOf(IlObject receiver, IlType declared)
    {
        var isOfLibrary = Types.DeclarationOf(receiver.Type) is not null;
        if (!isOfLibrary || linker.Derives(receiver.Type, declared) == false)
            return ClassesOf(declared);
        return receiver.IsCallers ? ClassesOf(receiver.Type) : [receiver.Type];
    }

    private IlType[] ClassesOf(IlType type)
    {
        if (Types.DeclarationOf(type) is not { } declaration)
            return [];
        return [.. Linker.ClassesOf(type, declaration, null) ?? []];
    }

    private bool InvolvesNoObject(IlMember callee, ObjectSet[] arguments) =>
        Array.TrueForAll(arguments, static one => one.Count == 0) && Types.IsScalar(callee.Returns);

    private bool CanRun(LibraryMethod method, ObjectSet[] arguments)
    {
        var isStub = method.Body is null or { Instructions: [{ Code: ILOpCode.Ldnull }, { Code: ILOpCode.Throw }] };
        return !isStub
            && _running.Count < MaxDepth
            && arguments.Length == method.Signature.Inputs;
    }

    private ObjectSet RunBody(LibraryMethod method, IlMember member, ObjectSet[] arguments, IlObject site)
    {
        // Recursion is followed for one round.
        if (_running.Count(member.Equals) > 1)
            return ObjectSet.None;
        if (member.Signature.HasThis && !method.Type.IsStruct)
            arguments = [Heap.Load(arguments[0]), .. arguments.Skip(1)];

        var frame = Heap.Get(ObjectKind.Created, site, (member, "frame"));
        _running.Add(member);
        var result = new BodyRun(this, method, member, frame).Run(arguments);
        _running.RemoveAt(_running.Count - 1);
        return result;
    }

    private ObjectSet CallDelegate(IlMember invoke, ObjectSet[] arguments, IlObject site)
    {
        var delegates = arguments[0];
        if (delegates.Count == 0)
            return GiveAway(arguments, invoke);
        return Invoke(delegates, [.. arguments.Skip(1)], site);
    }

    private ObjectSet InvokeMethod(IlObject code, IlMember method, ObjectSet[] arguments, IlObject site)
    {
        var signature = method.Signature;
        var needsTarget = arguments.Length != signature.Inputs;
        if (needsTarget)
            arguments = [Heap.Read(ObjectSet.Of(code), IlField.Elements), .. arguments];
        if (arguments.Length != signature.Inputs || site.Depth >= MaxSiteDepth)
            return GiveAway(arguments, method);
        return Call(method, arguments, isVirtual: signature.HasThis, Heap.Get(ObjectKind.Created, site, "callback"));
    }

    /// <summary>Notes the arguments for a delegate of the caller, and returns a placeholder for its result.</summary>
    private ObjectSet NoteCallback(IlObject code, ObjectSet[] arguments)
    {
        if (_callbacks.TryGetValue(code, out var earlier))
            arguments = [.. earlier.Zip(arguments, static (one, other) => one.Or(other))];
        _callbacks[code] = arguments;
        return ObjectSet.Of(Heap.Get(ObjectKind.Returned, code, ""));
    }

    /// <summary>Runs each alternative from the same state, and joins the results.</summary>
    private ObjectSet AnyOf<T>(IEnumerable<T> alternatives, Func<T, ObjectSet> run)
    {
        var before = Heap.Written;
        var after = default(ImmutableDictionary<IlObject, ObjectSet>);
        var result = ObjectSet.None;
        foreach (var alternative in alternatives)
        {
            Heap.Written = before;
            result = result.Or(run(alternative));
            after = Heap.JoinedTo(after);
        }

        Heap.Written = after ?? before;
        return result;
    }

    /// <summary>Runs returned iterators at once, so that the summary has their elements and changes.</summary>
    private void EnumerateResult(IlMember member, ObjectSet result, IlObject site)
    {
        var isEnumerator = member.Name == "GetEnumerator";
        var sequences = result.Where(one => isEnumerator || one.Kind == ObjectKind.Created);
        foreach (var sequence in sequences.Select(ObjectSet.Of))
            Heap.Write(sequence, IlField.Elements, ElementsOf(sequence, site));
    }

    private IEnumerable<(IlObject Address, ObjectSet Value)> StoresVisibleToCaller(ObjectSet result)
    {
        var writtenInputs = Heap.Written.Keys
            .Select(static address => address.Parent!)
            .Where(static holder => holder.IsCallers);
        var givenToCallbacks = _callbacks.Values
            .SelectMany(static arguments => arguments)
            .SelectMany(static argument => argument);
        var visible = new HashSet<IlObject>(Heap.Reach([.. writtenInputs, .. result, .. givenToCallbacks]));
        return Heap.Written
            .Where(pair => visible.Contains(pair.Key.Parent!))
            .Select(static pair => (pair.Key, pair.Value));
    }

    private static IEnumerable<IlType> InputTypesOf(IlMember member, IlType receiver)
    {
        var parameters = member.Signature.Parameters.Select(member.Close);
        if (!member.Signature.HasThis)
            return parameters;
        var isByReference = member.Owner.IsValueType && !member.Signature.IsConstructor;
        return parameters.Prepend(isByReference ? IlType.Around(receiver, IlType.ReferenceName) : receiver);
    }

    private ObjectSet InputOf(IlType type, int position)
    {
        var input = ObjectSet.Of(Heap.Get(ObjectKind.Input, null, position, type.Referent));
        if (type.Name == IlType.ReferenceName)
            return Heap.AddressOf(ObjectSet.Of(Heap.Get(ObjectKind.Place, null, position)), position);
        return Types.IsScalar(type) ? ObjectSet.None : input;
    }
}
