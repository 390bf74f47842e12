using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Follows objects through one call from the source. Each callee is run where it is called, within one budget.</summary>
internal sealed class CallRun(Linker linker, Tables tables, CancellationToken cancellation)
{
    private const int MaxSteps = 300_000;
    private const int MaxDepth = 32;

    private readonly List<ObjectChange> _changes = [];
    private readonly Dictionary<IlObject, ObjectSet[]> _callbacks = [];
    private readonly Dictionary<LibraryType, bool> _immutable = [];
    private readonly List<IlMember> _running = [];

    public Linker Linker => linker;

    public Heap Heap { get; } = new();

    public bool IsOverdrawn => Heap.Steps > MaxSteps;

    /// <summary>Whether the tables and the signature stand for the code of the type.</summary>
    public static bool IsPlatform(IlType type) => type.Assembly.Length == 0 || type.Name.StartsWith("System.", StringComparison.Ordinal)
        || type.Name.StartsWith("<PrivateImpl", StringComparison.Ordinal)
        || type.Assembly.StartsWith("Scuttlegen.", StringComparison.Ordinal);

    public CallSummary Summarize(IlMember member, IlType receiver, bool isVirtual)
    {
        var self = member.Owner.IsValueType && !member.Signature.IsConstructor ? IlType.Around(receiver, IlType.ReferenceName) : receiver;
        var types = member.Signature.Parameters.Select(member.Close);
        ObjectSet[] inputs = [.. (member.Signature.HasThis ? types.Prepend(self) : types).Select(InputOf)];
        var site = Heap.Get(ObjectKind.Created, null, "call");
        var result = Call(member, inputs, isVirtual, site);
        var sequences = result.Where(one => one.Kind == ObjectKind.Created || member.Name == "GetEnumerator");
        foreach (var sequence in sequences.Select(ObjectSet.Of))
            Heap.Write(sequence, IlField.Elements, ElementsOf(sequence, site));
        if (IsOverdrawn)
            GiveAway(inputs, member);

        var starts = Heap.Written.Keys.Select(static address => address.Parent!).Where(static holder => holder.IsCallers)
            .Concat(result).Concat(_callbacks.Values.SelectMany(static arguments => arguments.SelectMany(static one => one)));
        var reached = new HashSet<IlObject>(Heap.Reach(starts));
        return new CallSummary(
            result,
            [.. _changes.Distinct()],
            [.. Heap.Written.Where(pair => reached.Contains(pair.Key.Parent!)).Select(static pair => (pair.Key, pair.Value))],
            [.. _callbacks.Select(static pair => (pair.Key, pair.Value))]);
    }

    /// <summary>Whether a value of the type leads to nothing that can change.</summary>
    public bool IsScalar(IlType type) => type switch
    {
        { IsPrimitiveOrString: true } => true,
        { Name: PlatformCalls.Nullable, Arguments: [var inner] } => IsScalar(inner),
        { Arguments.IsEmpty: false } => false,
        _ => DeclarationOf(type) is { Base.Name: not "System.Enum" } declared ? IsImmutable(declared) : type.IsValueType,
    };

    public LibraryType? DeclarationOf(IlType type) => IsPlatform(type) ? null : linker.Find(type);

    public ObjectSet Create(IlMember constructor, ObjectSet[] arguments, IlObject site)
    {
        // A delegate is its method, and holds its target.
        if (constructor.Signature.Parameters is [_, { Name: "System.IntPtr" }])
        {
            Heap.Write(arguments[1], IlField.Elements, arguments[0]);
            return arguments[1];
        }

        if (PlatformObjects.IsPair(constructor.Owner))
            return ObjectSet.Of(arguments.SelectMany(static one => one));
        var created = Heap.Create(site, "new", constructor.Owner);
        Call(constructor, [created, .. arguments], isVirtual: false, site);
        return created;
    }

    public ObjectSet Call(IlMember callee, ObjectSet[] arguments, bool isVirtual, IlObject site)
    {
        cancellation.ThrowIfCancellationRequested();
        if (IsOverdrawn || (Array.TrueForAll(arguments, static one => one.Count == 0) && IsScalar(callee.Returns)))
            return ObjectSet.None;
        if (callee is { Name: "Invoke", Signature.HasThis: true } && IsDelegate(callee.Owner))
            return arguments[0].Count == 0 ? GiveAway(arguments, callee) : Invoke(arguments[0], [.. arguments.Skip(1)], site);
        if (IsPlatform(callee.Owner) || tables.Lists(callee.Signature))
            return new PlatformObjects(this, tables, callee, arguments, site).Run();
        if (linker.Find(callee) is not var (method, member))
            return GiveAway(arguments, callee);
        if (isVirtual && method.IsVirtual)
            return Dispatch(member, arguments, site);
        var isStub = method.Body is null or { Instructions: [{ Code: ILOpCode.Ldnull }, { Code: ILOpCode.Throw }] };
        if (isStub || _running.Count >= MaxDepth || arguments.Length != method.Signature.Inputs)
            return GiveAway(arguments, callee);

        // Recursion is followed for one round.
        if (_running.Count(member.Equals) > 1)
            return ObjectSet.None;
        if (member.Signature.HasThis && !method.Type.IsStruct)
            arguments = [Heap.Load(arguments[0]), .. arguments.Skip(1)];
        _running.Add(member);
        var result = new BodyRun(this, method, member, Heap.Get(ObjectKind.Created, site, (member, "frame"))).Run(arguments);
        _running.RemoveAt(_running.Count - 1);
        return result;
    }

    public ObjectSet Invoke(ObjectSet delegates, ObjectSet[] arguments, IlObject site) => AnyOf(delegates, code =>
    {
        if (code.Key is IlMember { Name: not "Invoke", Signature: var signature } method)
        {
            ObjectSet[] given = arguments.Length == signature.Inputs
                ? arguments
                : [Heap.Read(ObjectSet.Of(code), IlField.Elements), .. arguments];
            return given.Length == signature.Inputs && site.Depth < 4 * MaxDepth
                ? Call(method, given, signature.HasThis, Heap.Get(ObjectKind.Created, site, "callback"))
                : GiveAway(given, method);
        }

        if (!code.IsCallers)
            return ObjectSet.None;
        _callbacks[code] = _callbacks.TryGetValue(code, out var known) ? [.. known.Zip(arguments, static (a, b) => a.Or(b))] : arguments;
        return ObjectSet.Of(Heap.Get(ObjectKind.Returned, code, ""));
    });

    /// <summary>The elements of sequences. Iterators and enumerators of a library are run to get them.</summary>
    public ObjectSet ElementsOf(ObjectSet sequences, IlObject site) => sequences.Map(sequence =>
    {
        var known = Heap.Read(ObjectSet.Of(sequence), IlField.Elements);
        if (DeclarationOf(sequence.Type) is not { IsInterface: false })
            return known;
        var enumerators = RunNamed(sequence, "GetEnumerator", site) ?? (sequence.IsCallers ? ObjectSet.None : ObjectSet.Of(sequence));
        return known.Or(enumerators.Map(enumerator =>
        {
            // The second step sees the variables that the first has stored.
            RunNamed(enumerator, "MoveNext", site);
            return RunNamed(enumerator, "MoveNext", site) is null
                ? Heap.Read(ObjectSet.Of(enumerator), IlField.Elements)
                : RunNamed(enumerator, "get_Current", site) ?? ObjectSet.None;
        }));
    });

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
        var targets = (receivers.Count == 0 ? Heap.Create(site, "static") : receivers)
            .SelectMany(receiver => TargetsOf(slot, receiver), static (receiver, target) => (Receiver: receiver, Target: target))
            .ToLookup(static pair => pair.Target, static pair => pair.Receiver);
        if (!IsPlatform(slot.Owner) && targets.Count == 0)
            return GiveAway(arguments, slot);
        if (!IsPlatform(slot.Owner) && receivers.Any(static one => one.IsCallers))
            Change(arguments.SelectMany(Heap.Load), slot.Owner, slot.Title, ChangeKind.IfOverridden);
        return AnyOf(targets, target =>
        {
            var receiver = DeclarationOf(target.Key.Owner) is { IsStruct: true } ? arguments[0] : ObjectSet.Of(target);
            return Call(target.Key, [receiver, .. arguments.Skip(1)], isVirtual: false, site);
        });
    }

    private IEnumerable<IlMember> TargetsOf(IlMember slot, IlObject receiver)
    {
        var isKnown = DeclarationOf(receiver.Type) is not null && linker.Derives(receiver.Type, slot.Owner) != false;
        var type = isKnown ? receiver.Type : slot.Owner;
        if (DeclarationOf(type) is not { } declaration)
            return [];
        var classes = isKnown && !receiver.IsCallers ? [type] : Linker.ClassesOf(type, declaration, null) ?? [];
        Heap.Steps += 8 * classes.Count;
        return classes.Select(one => linker.Override(one, slot) ?? slot).Where(static target => !IsPlatform(target.Owner));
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

    /// <returns><see langword="null"/> if the class has no such method without parameters.</returns>
    private ObjectSet? RunNamed(IlObject receiver, string name, IlObject site) => linker.Lineage(receiver.Type)
        .TakeWhile(static one => !IsPlatform(one.Type))
        .SelectMany(one => (one.Declaration?.Methods.Where(named => named.Key.Split('.').Last() == name) ?? [])
            .SelectMany(static named => named).Select(method => method.On(one.Type)))
        .FirstOrDefault(static method => method.Signature is { HasThis: true, Inputs: 1 }) is { } found
        ? Call(found, [ObjectSet.Of(receiver)], isVirtual: false, site)
        : null;

    private bool IsImmutable(LibraryType type)
    {
        if (_immutable.TryGetValue(type, out var known))
            return known;

        // A type that holds itself is followed like any other.
        _immutable[type] = false;
        var isPlainRecord = type.Methods.Contains("<Clone>$") && !type.IsAbstract && !type.Library.DerivedFrom(type.Name.Name).Any();
        return _immutable[type] = (type.IsSealed || isPlainRecord) && (type.IsStruct || type.Base.Name == "System.Object")
            && type.Fields.SelectMany(static named => named)
                .All(static one => (one & (FieldAttributes.InitOnly | FieldAttributes.Static)) != 0)
            && type.FieldTypes.All(IsScalar);
    }

    private bool IsDelegate(IlType type) =>
        DeclarationOf(type)?.IsDelegate ?? (IsPlatform(type) && !type.Name.StartsWith("System.Reflection", StringComparison.Ordinal));

    private ObjectSet InputOf(IlType type, int position)
    {
        var input = ObjectSet.Of(Heap.Get(ObjectKind.Input, null, position, type.Referent));
        if (type.Name == IlType.ReferenceName)
            return Heap.AddressOf(ObjectSet.Of(Heap.Get(ObjectKind.Place, null, position)), position);
        return IsScalar(type) ? ObjectSet.None : input;
    }
}
