using System.Collections.Immutable;
using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Follows objects through one body, along all branches, until no block learns anything new.</summary>
internal sealed class BodyRun(CallRun call, LibraryMethod method, IlMember member, IlObject frame)
{
    private readonly Heap _heap = call.Heap;
    private readonly IlBody _body = method.Body!;
    private readonly Dictionary<int, (ImmutableDictionary<IlObject, ObjectSet> Written, ObjectSet[] Stack)> _blocks = [];
    private readonly SortedSet<int> _pending = [];
    private List<ObjectSet> _stack = [];
    private ImmutableDictionary<IlObject, ObjectSet>? _atReturn;
    private ObjectSet _result = ObjectSet.None;

    public ObjectSet Run(ObjectSet[] arguments)
    {
        for (var index = 0; index < arguments.Length; index++)
            _heap.Store(Variable(index), arguments[index]);
        Enter(0, []);
        while (_pending.Count > 0 && !call.IsOverdrawn)
        {
            var start = _pending.Min;
            _pending.Remove(start);
            RunBlock(start);
        }

        _heap.Written = (_atReturn ?? _heap.Written).RemoveRange(Enumerable.Range(0, _body.Variables).SelectMany(Variable));
        return _result;
    }

    private void RunBlock(int start)
    {
        _heap.Written = _blocks[start].Written;
        _stack = [.. _blocks[start].Stack];
        for (var index = start; Step(index); index++)
        {
            if (!_body.StartsBlock(index + 1))
                continue;
            Enter(index + 1, [.. _stack]);
            break;
        }

        foreach (var handler in _body.Handlers.Where(handler => start >= handler.TryStart && start < handler.TryEnd))
            Enter(handler.Start, handler.Catches ? [ObjectSet.None] : []);
    }

    private void Enter(int index, ObjectSet[] stack)
    {
        var isKnown = _blocks.TryGetValue(index, out var known);
        var written = _heap.JoinedTo(known.Written);
        ObjectSet[] joined = isKnown ? [.. known.Stack.Zip(stack, static (before, now) => before.Or(now))] : stack;
        if (written == known.Written && joined.SequenceEqual(known.Stack))
            return;
        _blocks[index] = (written, joined);
        _pending.Add(index);
    }

    /// <returns>Whether the next instruction follows.</returns>
    private bool Step(int index)
    {
        _heap.Steps++;
        var (code, operand, targets, pops, pushes) = _body.Instructions[index];
        switch (code)
        {
            case ILOpCode.Ret:
                _result = _result.Or(_stack.LastOrDefault() ?? ObjectSet.None);
                _atReturn = _heap.JoinedTo(_atReturn);
                return false;
            case ILOpCode.Call or ILOpCode.Callvirt or ILOpCode.Newobj:
                Call(code, CalleeAt(index), _heap.Get(ObjectKind.Created, frame, index));
                return true;
            case ILOpCode.Calli:
                var pointer = method.Type.Library.Tokens.PointerOf(operand);
                call.GiveAway(Pop(pointer.Inputs + 1), member);
                _stack.AddRange(pointer.ReturnsVoid ? [] : [ObjectSet.None]);
                return true;
            case ILOpCode.Dup:
                _stack.Add(_stack.Last());
                return true;
        }

        if (pushes)
            _stack.Add(Compute(index, Pop(pops)));
        else
            Write(index, Pop(pops));
        foreach (var target in targets)
            Enter(target, [.. _stack]);
        return code is not (ILOpCode.Br or ILOpCode.Leave or ILOpCode.Throw or ILOpCode.Rethrow or ILOpCode.Endfinally);
    }

    /// <summary>The instruction before the call of a static abstract member names the type that implements it.</summary>
    private IlMember CalleeAt(int index)
    {
        var callee = MemberOf(_body.Instructions[index].Operand);
        return !callee.Signature.HasThis && index > 0 && _body.Instructions[index - 1] is { Code: ILOpCode.Constrained } prefix
            ? call.Linker.Override(TypeOf(prefix.Operand), callee) ?? callee
            : callee;
    }

    private void Call(ILOpCode code, IlMember callee, IlObject site)
    {
        var result = code == ILOpCode.Newobj
            ? call.Create(callee, Pop(callee.Signature.Parameters.Length), site)
            : call.Call(callee, Pop(callee.Signature.Inputs), code == ILOpCode.Callvirt, site);
        if (code == ILOpCode.Newobj || !callee.Signature.ReturnsVoid)
            _stack.Add(result);
    }

    private ObjectSet Compute(int index, ObjectSet[] taken)
    {
        var (code, operand, _, _, _) = _body.Instructions[index];
        return code switch
        {
            ILOpCode.Ldloc => _heap.Load(Variable(operand)),
            ILOpCode.Ldloca => Variable(operand),
            ILOpCode.Ldfld when !call.Types.IsScalar(MemberOf(operand).Returns) => _heap.Load(FieldOf(taken[0], MemberOf(operand))),
            ILOpCode.Ldflda => FieldOf(taken[0], MemberOf(operand)),
            ILOpCode.Ldelem when call.Types.IsScalar(TypeOf(operand)) => ObjectSet.None,
            ILOpCode.Ldelem or ILOpCode.Ldelem_ref => _heap.Read(taken[0], IlField.Elements),
            ILOpCode.Ldelema => _heap.AddressOf(taken[0], IlField.Elements),
            ILOpCode.Ldobj or ILOpCode.Ldind_ref => _heap.Load(taken[0]),
            ILOpCode.Box or ILOpCode.Isinst or ILOpCode.Castclass or ILOpCode.Unbox or ILOpCode.Unbox_any => taken[0],
            ILOpCode.Newarr => _heap.Create(frame, index),
            ILOpCode.Ldftn or ILOpCode.Ldvirtftn => _heap.Create(_heap.Get(ObjectKind.Created, frame, index), MemberOf(operand)),
            _ => ObjectSet.None,
        };
    }

    private void Write(int index, ObjectSet[] taken)
    {
        var (code, operand, _, _, _) = _body.Instructions[index];
        switch (code)
        {
            case ILOpCode.Stloc:
                _heap.Store(Variable(operand), taken[0]);
                break;
            case ILOpCode.Stfld:
                var field = MemberOf(operand);
                var address = FieldOf(taken[0], field);
                var isCache = taken[0].Any(static one => one.IsCallers) && Caches.IsFilled(method, field, index);
                if (!isCache)
                    call.ChangeAt(address);
                if (!call.Types.IsScalar(field.Returns))
                    _heap.Store(address, taken[1], replaces: isCache);
                break;
            case ILOpCode.Stelem or (>= ILOpCode.Stelem_i and <= ILOpCode.Stelem_ref):
                call.ChangeAt(_heap.AddressOf(taken[0], IlField.Elements));
                _heap.Write(taken[0], IlField.Elements, taken[2]);
                break;
            case ILOpCode.Initobj or ILOpCode.Stobj or ILOpCode.Stind_i or (>= ILOpCode.Stind_ref and <= ILOpCode.Stind_r8):
                call.ChangeAt(taken[0]);
                _heap.Store(taken[0], taken.ElementAtOrDefault(1) ?? ObjectSet.None);
                break;
        }
    }

    private ObjectSet[] Pop(int count)
    {
        var taken = _stack.GetRange(_stack.Count - count, count);
        _stack.RemoveRange(_stack.Count - count, count);
        return [.. taken];
    }

    private ObjectSet Variable(int number) => ObjectSet.Of(_heap.Get(ObjectKind.Address, frame, number));

    private ObjectSet FieldOf(ObjectSet holders, IlMember field) =>
        _heap.AddressOf(holders, IlField.Of(field.Owner, field.Name), field.Returns);

    private IlMember MemberOf(int token) => method.Type.Library.Tokens.MemberOf(token).In(member);

    private IlType TypeOf(int token) => member.Close(method.Type.Library.Tokens.TypeOf(token));
}
