using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>
/// Follows the branches of one body for what is known of its arguments, until no block learns anything new. A block counts only if it can
/// be reached, and if the method can still return after it: the text of an exception may depend on anything.
/// </summary>
internal sealed class MethodRun(Exploration exploration, LibraryMethod method, IlMember member, IlBody body)
{
    private readonly Instructions _instructions = new(exploration, method, member, body);
    private readonly Dictionary<int, Block> _blocks = [];
    private readonly SortedSet<int> _pending = [];
    private readonly FirstValues? _firstValues = member.Name == ".ctor" ? new(exploration.Linker, method.Type.Library.Tokens, body) : null;

    /// <summary>Runs the instructions from <paramref name="start"/> up to, but without, <paramref name="end"/>.</summary>
    /// <param name="arguments">The receiver first.</param>
    /// <param name="start">The first instruction.</param>
    /// <param name="end">Reaching it counts as returning.</param>
    /// <param name="field">In a static constructor: the field whose value counts as the result.</param>
    public Outcome Run(IlValue[] arguments, int start, int end, string? field = null)
    {
        // The compiler makes sure that a local is set before it is read, and a join with null loses least.
        Enter(start, new Frame([.. arguments, .. Enumerable.Repeat(IlValue.Null, body.Variables - arguments.Length)], [], false), null);
        var isFinished = true;
        while (_pending.Count > 0 && (isFinished = !exploration.IsOverdrawn))
        {
            var next = _pending.Min;
            _pending.Remove(next);
            RunBlock(next, end);
        }

        var outcome = new Outcome(null, []);
        foreach (var block in isFinished ? BlocksThatReturn() : [.. _blocks.Values])
        {
            outcome = outcome.And(block.Effects);
            if (block.Result is { } result)
                outcome = outcome with { Result = outcome.Result?.Join(result) ?? result };
        }

        if (!isFinished)
            return Outcome.Undecided(member.Title, IlValue.Of(member.Returns)).And(outcome.Doubted());
        return field is null ? outcome : outcome with { Result = _instructions.StoredIn(field) };
    }

    private void RunBlock(int start, int end)
    {
        var block = _blocks[start];
        var frame = block.Entry.Copy();
        EnterHandlers(start, frame, block);
        _instructions.Effects = Outcome.Nothing;
        var earlier = Outcome.Nothing;
        var index = start;
        for (var goesOn = true; goesOn; index++)
        {
            if (index >= end)
                block.Result = IlValue.Unknown;
            else if (index > start && body.StartsBlock(index))
                Enter(index, frame, block);
            goesOn = index < end && (index == start || !body.StartsBlock(index)) && Step(index, frame, block);
            if (_firstValues is not null && (!goesOn || frame.IsBetweenStatements))
            {
                earlier = earlier.And(_firstValues.Mark(_instructions.Effects, goesOn ? body.Instructions[index] : default));
                _instructions.Effects = Outcome.Nothing;
            }
        }

        var effects = _firstValues is null ? _instructions.Effects : earlier;
        block.Effects = frame.IsFallback ? effects.Doubted() : effects;
        EnterHandlers(start, frame, block);
        exploration.Spend(index - start + body.Handlers.Length);
    }

    /// <returns>Whether the next instruction runs in the same block.</returns>
    private bool Step(int index, Frame frame, Block block)
    {
        var (code, _, targets, _, _) = body.Instructions[index];
        switch (code)
        {
            case ILOpCode.Ret:
                block.Result = member.Signature is { IsConstructor: true, HasThis: true } ? frame.Read(frame.Variables[0]) : frame.Pop();
                return false;
            case ILOpCode.Throw or ILOpCode.Rethrow:
                return false;
            case ILOpCode.Endfinally:
                block.EndsFinally = true;
                return false;
            case ILOpCode.Br:
                Enter(targets[0], frame, block);
                return false;
            case ILOpCode.Leave:
                Enter(targets[0], AfterFinally(index, frame), block);
                return false;
            case ILOpCode.Switch:
                int[] cases = [.. targets, index + 1];
                if (frame.Pop().Constant is int chosen)
                    cases = [cases[Math.Min((uint)chosen, targets.Length)]];
                foreach (var target in cases.Distinct())
                    Enter(target, frame, block);
                return false;
            case var _ when targets is [var target]:
                var test = code is ILOpCode.Brtrue or ILOpCode.Brfalse
                    ? frame.Pop()
                    : Comparisons.Of(code, right: frame.Pop(), left: frame.Pop());
                var jumpsIf = code != ILOpCode.Brfalse;
                if (test.Truth != !jumpsIf)
                    Enter(target, frame, block, Comparisons.NullIf(test) == jumpsIf);
                if (test.Truth != jumpsIf)
                    Enter(index + 1, frame, block, Comparisons.NullIf(test) == !jumpsIf);
                return false;
            default:
                return _instructions.Run(index, frame);
        }
    }

    private void Enter(int index, Frame frame, Block? from, bool isFallback = false)
    {
        exploration.Spend(frame.Size / 8);
        if (!_blocks.TryGetValue(index, out var block))
        {
            _blocks.Add(index, block = new Block(frame.Copy(isFallback)));
            _pending.Add(index);
        }
        else if (block.Entry.Join(isFallback ? frame.Copy(isFallback) : frame))
        {
            _pending.Add(index);
        }

        if (from is not null && !block.Predecessors.Contains(from))
            block.Predecessors.Add(from);
    }

    private void EnterHandlers(int index, Frame frame, Block block)
    {
        // A finally block does not bring a path that throws back to a return.
        foreach (var handler in body.Handlers.Where(handler => index >= handler.TryStart && index < handler.TryEnd))
            Enter(handler.Start, frame.InHandler(handler.Catches), handler.Catches ? block : null);
    }

    /// <summary>The frame after the <c>finally</c> blocks around an instruction have run: what they set is unknown.</summary>
    private Frame AfterFinally(int index, Frame frame)
    {
        var after = new Frame([.. frame.Variables], [], frame.IsFallback);
        foreach (var handler in body.Handlers.Where(handler => !handler.Catches && index >= handler.TryStart && index < handler.TryEnd))
        {
            for (var inside = handler.Start; inside < handler.End; inside++)
            {
                if (body.Instructions[inside] is { Code: ILOpCode.Stloc, Operand: var variable })
                    after.Variables[variable] = IlValue.Unknown;
            }
        }

        return after;
    }

    private List<Block> BlocksThatReturn()
    {
        var found = _blocks.Values.Where(static block => block.Result is not null || block.EndsFinally).ToList();
        var seen = new HashSet<Block>(found);
        for (var next = 0; next < found.Count; next++)
            found.AddRange(found[next].Predecessors.Where(seen.Add));
        return found;
    }

    private sealed class Block(Frame entry)
    {
        public Frame Entry { get; } = entry;

        public List<Block> Predecessors { get; } = [];

        public Outcome Effects { get; set; } = Outcome.Nothing;

        /// <summary>What the block returns, if it does.</summary>
        public IlValue? Result { get; set; }

        public bool EndsFinally { get; set; }
    }
}
