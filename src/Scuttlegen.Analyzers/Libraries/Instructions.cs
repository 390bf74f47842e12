using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>
/// What the instructions of one body do to a <see cref="Frame"/>, and which effects they have. Branches are left to the caller.
/// </summary>
internal sealed class Instructions(Exploration exploration, LibraryMethod method, IlMember member, IlBody body)
{
    /// <summary>The name under which a delegate holds the receiver of its method.</summary>
    public const string Target = "target";

    private readonly Tokens _tokens = method.Type.Library.Tokens;
    private readonly Dictionary<string, IlValue> _statics = new(StringComparer.Ordinal);

    /// <summary>The effects of the instructions that have run since it was last set.</summary>
    public Outcome Effects { get; set; } = Outcome.Nothing;

    /// <summary>What a static constructor has stored in a field.</summary>
    public IlValue? StoredIn(string field) => _statics.TryGetValue(field, out var value) ? value : null;

    /// <returns>Whether the instruction can complete: a call of a method that always throws cannot.</returns>
    public bool Run(int index, Frame frame)
    {
        var (code, operand, _, pops, pushes) = body.Instructions[index];
        switch (code)
        {
            case ILOpCode.Call or ILOpCode.Callvirt:
                var prefix = index > 0 ? body.Instructions[index - 1] : default;
                var constraint = prefix.Code == ILOpCode.Constrained ? TypeOf(prefix.Operand) : null;
                return Call(MemberOf(operand), code == ILOpCode.Callvirt, constraint, frame);
            case ILOpCode.Newobj:
                var constructor = MemberOf(operand);
                var given = ArgumentsOf(constructor, frame.PopAddresses(constructor.Signature.Parameters.Length), frame);
                return Push(exploration.Create(constructor, given, method), frame);
            case ILOpCode.Calli or ILOpCode.Jmp:
                var pointer = _tokens.PointerOf(operand);
                frame.PopAddresses(pointer.Inputs + 1);
                Effects = Effects.And(new Chain(EffectCategory.UnverifiedCall, "a function pointer"));
                if (!pointer.ReturnsVoid)
                    frame.Push(IlValue.Unknown);
                return true;
            case ILOpCode.Ldsfld or ILOpCode.Ldsflda:
                var field = MemberOf(operand);
                // A number's address is taken to count it up: Interlocked.Increment(ref _next).
                if (code == ILOpCode.Ldsflda && field.Returns.IsPrimitive && exploration.Fields.UseOf(field) == FieldUse.Changing)
                    Effects = Effects.And(new Chain(EffectCategory.StaticWrite, field.Title));
                return Push(exploration.ReadStatic(field), frame);
            case ILOpCode.Stsfld:
                WriteStatic(MemberOf(operand), frame.Pop(), index);
                return true;
            case ILOpCode.Stfld:
                WriteField(MemberOf(operand), value: frame.Pop(), address: frame.PopAddress(), index: index, frame: frame);
                return true;
            case ILOpCode.Stelem or (>= ILOpCode.Stelem_i and <= ILOpCode.Stelem_ref):
                Effects = Effects.And(Changes.Of(frame.Read(frame.PopAddresses(3)[0]), "an array", isKeyed: true, method));
                return true;
            case ILOpCode.Stloc:
                frame.Variables[operand] = frame.PopAddress();
                return true;
            case ILOpCode.Initobj:
                frame.Write(frame.PopAddress(), DefaultOf(TypeOf(operand)));
                return true;
            case ILOpCode.Stobj or ILOpCode.Stind_i or (>= ILOpCode.Stind_ref and <= ILOpCode.Stind_r8):
                var (stored, place) = (frame.Pop(), frame.PopAddress());
                frame.Write(place, stored);
                // An element is counted up through its address: counts[i]++.
                if (place.Owner == Owner.InsideArgument)
                    Effects = Effects.And(Changes.Of(place, "an element", isKeyed: false, method));
                return true;
            case ILOpCode.Dup:
                var top = frame.PopAddress();
                frame.Push(top);
                frame.Push(top);
                return true;
            case var _ when pushes:
                frame.Push(Compute(code, operand, pops, frame));
                return true;
            default:
                frame.PopAddresses(pops);
                return true;
        }
    }

    private IlValue Compute(ILOpCode code, int operand, int pops, Frame frame)
    {
        var (right, left) = (pops > 0 ? frame.Pop() : IlValue.Unknown, pops > 1 ? frame.Pop() : IlValue.Unknown);
        return code switch
        {
            ILOpCode.Ldloc => frame.Variables[operand],
            ILOpCode.Ldloca => new IlValue { Variable = operand },
            ILOpCode.Ldc_i4 => IlValue.Of(operand),
            ILOpCode.Ldstr => IlValue.Of(_tokens.TextOf(operand)),
            ILOpCode.Ldnull => IlValue.Null,
            ILOpCode.Ldftn => new IlValue { Constant = MemberOf(operand) },
            ILOpCode.Ldvirtftn => new IlValue { Constant = MemberOf(operand), Owner = right.Owner },
            ILOpCode.Newarr => IlValue.New(IlType.Around(TypeOf(operand), IlType.ArrayName)),
            ILOpCode.Ldfld or ILOpCode.Ldflda => ReadField(MemberOf(operand), right),
            ILOpCode.Ldelem or ILOpCode.Ldelema or (>= ILOpCode.Ldelem_i1 and <= ILOpCode.Ldelem_ref) => ElementOf(left, right),
            ILOpCode.Ldobj or ILOpCode.Ldind_ref => right,
            ILOpCode.Box => Boxed(right, TypeOf(operand)),
            ILOpCode.Isinst => Tested(right, TypeOf(operand)),
            ILOpCode.Castclass or ILOpCode.Unbox_any or ILOpCode.Unbox => right.IsExact ? right : right with { Type = TypeOf(operand) },
            ILOpCode.Ceq or ILOpCode.Cgt or ILOpCode.Cgt_un or ILOpCode.Clt or ILOpCode.Clt_un => Comparisons.Of(code, left, right),
            _ => Comparisons.Arithmetic(code, left, right),
        };
    }

    private bool Call(IlMember callee, bool isVirtual, IlType? constraint, Frame frame)
    {
        var signature = callee.Signature;
        var addresses = frame.PopAddresses(signature.Inputs);
        var arguments = ArgumentsOf(callee, addresses, frame);
        if (signature.HasThis && signature.IsConstructor)
            return Initialize(callee, addresses[0], arguments, frame);
        if (constraint is not null && signature.HasThis)
            arguments[0] = Boxed(arguments[0], constraint);
        var outcome = constraint is not null && !signature.HasThis
            ? exploration.CallStatic(callee, constraint, arguments, method)
            : exploration.Call(callee, arguments, isVirtual, method);

        for (var index = signature.HasThis ? 1 : 0; index < addresses.Length; index++)
            frame.Write(addresses[index], arguments[index].Carrying(outcome.Result?.Carries ?? EffectCategory.Pure));
        return Push(outcome, frame, signature.ReturnsVoid);
    }

    /// <summary>The callee may set what it is given by reference, so the present value counts neither in it nor after it.</summary>
    private static IlValue[] ArgumentsOf(IlMember callee, IlValue[] addresses, Frame frame)
    {
        var (arguments, parameters) = (Array.ConvertAll(addresses, frame.Read), callee.Signature.Parameters);
        for (var index = 0; index < parameters.Length; index++)
        {
            var at = arguments.Length - parameters.Length + index;
            var given = arguments[at];
            if (parameters[index].Name == IlType.ReferenceName && !PlatformText.IsHandler(parameters[index].Referent))
                arguments[at] = IlValue.Of(callee.Close(parameters[index])).Carrying(given.Carries) with { Owner = given.Owner };
        }

        return arguments;
    }

    /// <summary>A constructor that is called on an object that exists: on a struct in a variable, or on <c>this</c>.</summary>
    private bool Initialize(IlMember constructor, IlValue address, IlValue[] arguments, Frame frame)
    {
        var isThis = address.Owner == Owner.Constructor;

        // The seed that a subclass gives to Random shows only in the draws that it inherits, and these are reported themselves.
        if (isThis && constructor.Owner.Name == PlatformCalls.Random)
        {
            Effects = Effects.Map(static chain => chain.Category == EffectCategory.Randomness ? null : chain);
            return true;
        }

        var outcome = isThis
            ? exploration.Call(constructor, arguments, false, method)
            : exploration.Create(constructor, [.. arguments.Skip(1)], method);
        if (outcome.Result is { Owner: Owner.Constructor } initialized && isThis)
            frame.Variables[0] = initialized;
        else if (outcome.Result is { } made)
            frame.Write(address, made);
        return Push(outcome, frame, isVoid: true);
    }

    private bool Push(Outcome outcome, Frame frame, bool isVoid = false)
    {
        Effects = Effects.And(outcome);
        if (outcome.Result is { } result && !isVoid)
            frame.Push(result);
        return outcome.Result is not null;
    }

    private static IlValue ReadField(IlMember field, IlValue holder) => holder[field.Name] is { } known
        ? holder.Owner == Owner.Static ? holder.Holding(known) : known
        : holder.Holding(IlValue.Of(field.Returns)).Carrying(holder.Carries & ~EffectCategory.HashCode);

    private void WriteField(IlMember field, IlValue address, IlValue value, int index, Frame frame)
    {
        var holder = frame.Read(address);
        if (holder.Owner == Owner.Constructor && member.Signature is { IsConstructor: true, HasThis: true })
        {
            // An object may keep its hash code without showing it.
            var self = frame.Read(frame.Variables[0]).Carrying(value.Carries & ~EffectCategory.HashCode);
            frame.Variables[0] = exploration.Fields.UseOf(field) == FieldUse.Fixed ? self.With(field.Name, value) : self;
        }
        else if (holder.Owner >= Owner.Static && exploration.Linker.Find(field.Owner) is { IsStruct: false } && !body.FillsCache(index))
        {
            Effects = Effects.And(Changes.Of(holder, field.Title, isKeyed: false, method));
        }
    }

    private void WriteStatic(IlMember field, IlValue value, int index)
    {
        if (member.Name == ".cctor" && field.Owner.Name == member.Owner.Name)
            _statics[field.Name] = StoredIn(field.Name)?.Join(value) ?? value;
        else if (!field.IsGenerated || field.Name.EndsWith("BackingField", StringComparison.Ordinal))
            Effects = body.FillsCache(index) ? Effects : Effects.And(new Chain(EffectCategory.StaticWrite, field.Title));
    }

    /// <summary>
    /// An index that is a hash code picks a value from a static list. In any other array it finds a bucket of a hash table.
    /// </summary>
    private static IlValue ElementOf(IlValue array, IlValue index)
    {
        var type = array.Type is { Name: IlType.ArrayName, Arguments: [var element] } ? element : IlType.Unknown;
        return array.Holding(IlValue.Of(type))
            .Carrying(array.Carries | (array.Owner == Owner.Static ? index.Carries : index.Carries & ~EffectCategory.HashCode));
    }

    private IlValue DefaultOf(IlType type) =>
        type.Name == PlatformCalls.Nullable ? IlValue.Null : IsStruct(type) ? IlValue.New(type) : IlValue.Unknown;

    private IlValue Boxed(IlValue value, IlType type) => type switch
    {
        { Name: PlatformCalls.Nullable, Arguments: [var inner] } => value with { Type = inner, Constant = null },
        _ when IsStruct(type) => value with { Type = type, IsExact = true, IsNull = false, Constant = null, NullIf = null },
        _ => value.Type.IsUnknown ? value with { Type = type } : value,
    };

    private IlValue Tested(IlValue value, IlType type)
    {
        var fits = value.Type.IsUnknown || type.IsUnknown ? null : exploration.Linker.Derives(value.Type, type);
        if (value.IsNull == true || (fits == false && (value.IsExact || value.Type.IsPrimitiveOrString)))
            return IlValue.Null;
        if (fits == true && (type.Arguments.IsEmpty || type.Equals(value.Type)))
            return value;
        // An unordered collection stays one, whatever interface it is seen through.
        var keepsType = value.IsExact || (!value.Type.IsUnknown && exploration.Linker.Find(type) is null && !type.IsPrimitiveOrString);
        return value with { Type = keepsType ? value.Type : type, IsNull = null, Constant = value.Constant as IlMember, NullIf = null };
    }

    private bool IsStruct(IlType type) =>
        type.IsValueType || exploration.Linker.Find(type) is { Base.Name: "System.ValueType" or "System.Enum" };

    private IlMember MemberOf(int token) => _tokens.MemberOf(token).In(member);

    private IlType TypeOf(int token) => member.Close(_tokens.TypeOf(token));
}
