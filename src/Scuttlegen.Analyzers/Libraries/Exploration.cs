using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>
/// Follows one call from the source through the libraries, within a budget of steps. It starts afresh for each call, so that the answer
/// does not depend on what was asked before.
/// </summary>
internal sealed class Exploration
{
    /// <summary>About one step for each instruction that is run.</summary>
    public const int MaxSteps = 60_000;

    /// <summary>The deepest chain of calls that is followed. It bounds the use of the compiler's stack.</summary>
    private const int MaxDepth = 40;

    /// <summary>How often a method is run for different arguments, before their details are left out.</summary>
    private const int MaxRuns = 4;

    private readonly PlatformCalls _platform;
    private readonly Func<IlMember, (Outcome Outcome, int Steps)>? _initializerOf;
    private readonly CancellationToken _cancellation;
    private readonly Dictionary<Question, Outcome?> _outcomes = [];
    private readonly Dictionary<IlMember, int> _runs = [];
    private readonly List<LibraryMethod?> _running = [];
    private readonly HashSet<(IlMember Slot, IlType Receiver)> _dispatching = [];
    private readonly int _budget;

    /// <param name="linker">Finds the code.</param>
    /// <param name="tables">Judge members without reading them.</param>
    /// <param name="budget">The most steps.</param>
    /// <param name="initializerOf">Gives the first values of static fields. Without it, they are worked out here.</param>
    /// <param name="cancellation">Stops the work.</param>
    public Exploration(
        Linker linker, Tables tables, int budget, Func<IlMember, (Outcome, int)>? initializerOf, CancellationToken cancellation)
    {
        (Linker, Fields, _budget, _initializerOf, _cancellation) = (linker, new FieldUses(linker), budget, initializerOf, cancellation);
        _platform = new PlatformCalls(this, tables);
    }

    public Linker Linker { get; }

    public FieldUses Fields { get; }

    public int Steps { get; private set; }

    /// <summary>Whether the bodies that are under way have to be given up. They get some steps beyond the budget to finish.</summary>
    public bool IsOverdrawn => Steps > _budget + (_budget / 2);

    /// <summary>Deep calls end first, so that one large helper leaves some steps for the calls that follow it.</summary>
    private bool CanGoDeeper => _running.Count < MaxDepth && Steps + (_running.Count * (_budget / (2 * MaxDepth))) < _budget;

    public void Spend(int steps)
    {
        _cancellation.ThrowIfCancellationRequested();
        Steps += steps;
    }

    /// <param name="callee">The method that the call names.</param>
    /// <param name="arguments">The receiver first.</param>
    /// <param name="isVirtual">Whether the receiver's class decides which method runs.</param>
    /// <param name="caller">The method that has the call; <see langword="null"/> if it is the source.</param>
    public Outcome Call(IlMember callee, IlValue[] arguments, bool isVirtual, LibraryMethod? caller)
    {
        Spend(4 + arguments.Length);
        if (callee is { Name: "Invoke", Signature.HasThis: true }
            && (arguments[0].Constant is IlMember || Linker.Find(callee.Owner) is { IsDelegate: true }))
        {
            var invoked = Invoke(arguments[0], [.. arguments.Skip(1)], caller);
            return invoked.Result is { Type.IsUnknown: true } result
                ? invoked with { Result = result with { Type = callee.Returns } }
                : invoked;
        }

        var named = _platform.IsListed(callee) ? null : Linker.Find(callee);
        if (isVirtual && callee.Signature.HasThis && named is not ({ Method.IsVirtual: false } or { Method.IsAsserted: true })
            && Dispatch(callee, arguments, isListed: named is null, caller) is { } dispatched)
        {
            return dispatched;
        }

        return named is var (method, member) ? Run(method, member, arguments) : _platform.Call(callee, arguments, isVirtual, caller);
    }

    /// <summary>Calls a static abstract member on the type that stands for a type parameter.</summary>
    public Outcome CallStatic(IlMember slot, IlType type, IlValue[] arguments, LibraryMethod caller) =>
        Call(Linker.Override(type, slot) ?? slot, arguments, isVirtual: false, caller);

    /// <summary>Makes an object. The arguments do not include it.</summary>
    public Outcome Create(IlMember constructor, IlValue[] arguments, LibraryMethod? caller)
    {
        var made = IlValue.New(constructor.Owner);
        if (arguments is [var target, { Constant: IlMember code }] && constructor.Signature.Parameters[1].Name == "System.IntPtr")
        {
            // Whoever gets the delegate may run it where that cannot be seen. Where it is seen to run, its effects are certain.
            made = (made with { Constant = code }).With(Instructions.Target, target);
            return Outcome.Of(made).And(Invoke(made, null, caller).Doubted());
        }

        if (IsException(constructor.Owner))
            return Outcome.Of(made);
        var outcome = Call(constructor, [made with { Owner = Owner.Constructor }, .. arguments], isVirtual: false, caller);
        if (outcome.Result is not { } result)
            return outcome;
        made = result.Owner == Owner.Constructor ? result with { Owner = Owner.Call } : made.Carrying(result.Carries);
        // An enumerator is made to be run, and mostly by code that sees only its interface.
        return (outcome with { Result = made }).Using(RunMachine(made, caller));
    }

    /// <summary>Runs the <c>MoveNext</c> of an enumerator, or of the state machine of an iterator or an async method.</summary>
    public Outcome RunMachine(IlValue machine, LibraryMethod? caller) =>
        Linker.Find(machine.Type)?.Methods["MoveNext"].FirstOrDefault(static one => one.IsVirtual) is { Signature.Inputs: 1 } step
            ? Call(step.On(machine.Type), [machine], isVirtual: false, caller)
            : Outcome.Nothing;

    /// <summary>Runs a delegate. One whose method is not known was judged where it was made.</summary>
    /// <param name="code">The delegate.</param>
    /// <param name="arguments"><see langword="null"/> if nothing is known of them.</param>
    /// <param name="caller">The method that runs it.</param>
    public Outcome Invoke(IlValue code, IlValue[]? arguments, LibraryMethod? caller)
    {
        if (code.Constant is not IlMember { Signature: var signature } method)
            return Outcome.Nothing;
        var target = code[Instructions.Target] ?? IlValue.Unknown;
        IlValue[] given = arguments ?? [.. signature.Parameters.Select(type => IlValue.Of(method.Close(type)))];
        given = given.Length == signature.Inputs ? given : [target, .. given];
        if (given.Length != signature.Inputs)
            return Outcome.Undecided(method.Title, IlValue.Unknown);
        return Guarded(method, null, () => Call(method, given, isVirtual: true, caller));
    }

    public Outcome ReadStatic(IlMember field)
    {
        if (_platform.IsListed(field) || Linker.Find(field.Owner) is not { } type)
            return _platform.Call(field, [], isVirtual: false, null);
        // The compiler keeps delegates in such fields. Following the code that fills them shows which ones.
        if (field.Owner.Name.Contains(".<") || field.Name.Contains("CachedAnonymous"))
            return Outcome.Of(field.Name == "<>9" ? IlValue.New(field.Owner) : IlValue.Null);
        if (field.Owner.Name is ['<', ..] || type.IsAsserted)
            return Outcome.Of(IlValue.Of(field.Returns));

        var first = Once(new Question(field, false, []), () => InitializerOf(field, type)) ?? Outcome.Of(IlValue.Of(field.Returns));
        var value = first.Result! with { Owner = Owner.Static };
        var read = new Chain(EffectCategory.StaticRead, field.Title);
        return Fields.UseOf(field) switch
        {
            FieldUse.Fixed => first with { Result = value },
            FieldUse.Cache => first with { Result = IlValue.Of(field.Returns) with { Owner = Owner.Static } },
            _ when field.Returns.IsPrimitive => (first with { Result = value.Vague() }).Having(read),
            // A setting is judged by its default, and is reported as well.
            _ => (first with { Result = value with { Constant = value.Constant as IlMember } }).And(read),
        };
    }

    public Outcome InitializerOf(IlMember field, LibraryType type)
    {
        if (_initializerOf is null || !CanGoDeeper)
            return Guarded(field, null, () => Initializers.Of(field, type, this));
        var (outcome, steps) = _initializerOf(field);
        Spend(steps);
        return outcome;
    }

    /// <summary>
    /// Runs a virtual call on a class of a library. Returns <see langword="null"/> if the receiver is not known to be one.
    /// </summary>
    private Outcome? Dispatch(IlMember slot, IlValue[] arguments, bool isListed, LibraryMethod? caller)
    {
        // A line on a library's own slot stands for all that fill it.
        if (isListed && Linker.Find(slot.Owner) is not null)
            return null;
        var receiver = arguments[0];
        var isKnown = Linker.Find(receiver.Type) is not null && (receiver.IsExact || Linker.Derives(receiver.Type, slot.Owner) != false);
        var type = isKnown ? receiver.Type : slot.Owner;
        if ((isListed && !isKnown) || Linker.Find(type) is not { } declaration)
            return null;
        if (isKnown && (receiver.IsExact || declaration.IsSealed))
            return Linker.Override(type, slot) is { } only ? Call(only, arguments, isVirtual: false, caller) : null;

        // A class that passes the call on to another object of the same type adds nothing of its own.
        if (!_dispatching.Add((slot, type)))
            return Outcome.Of(IlValue.Of(slot.Returns)).And(new Chain(EffectCategory.Recursion, slot.Title));
        var classes = Linker.ClassesOf(type, declaration, caller?.Type.Library);
        Spend(8 * (classes?.Count ?? 8));
        var outcomes = (classes ?? []).Select(one => Linker.Override(one, slot) ?? slot).Distinct()
            .Select(target => Call(target, [receiver with { Type = isKnown ? type : target.Owner }, .. arguments.Skip(1)], false, caller))
            .Where(static outcome => outcome.Result is not null).ToList();
        _dispatching.Remove((slot, type));
        var joined = AnyOf(outcomes, slot)?.Map(chain => chain with { OpenTypes = chain.OpenTypes.Add(type.Name) });
        return joined ?? (isListed ? null : Outcome.Undecided(slot.Title, IlValue.Of(slot.Returns)));
    }

    /// <summary>Joins the outcomes of the classes that may answer a call. An effect is certain if each of them has it.</summary>
    private static Outcome? AnyOf(List<Outcome> outcomes, IlMember slot)
    {
        var deciding = outcomes.FindAll(static outcome => outcome[EffectCategory.Recursion] is null);
        // Another assembly may have more classes, so nothing is assumed about the result.
        return deciding.Count == 0 && outcomes.Count < 2 ? null : outcomes
            .Aggregate(Outcome.Of(IlValue.Of(slot.Returns)), static (all, one) => all.Using(one))
            .Map(chain => chain.Category == EffectCategory.Recursion ? null : IsCertain(chain) ? chain : chain.Doubted());

        bool IsCertain(Chain chain) => deciding.Count > 0 && deciding.TrueForAll(one => one[chain.Category] is { IsDoubtful: false });
    }

    private Outcome Run(LibraryMethod method, IlMember member, IlValue[] arguments)
    {
        var unknown = member.Signature.IsConstructor && arguments is [var self, ..] ? self : IlValue.Of(member.Returns);
        // A method that makes an exception is as harmless as the code before a throw.
        if (method.IsAsserted || (IsException(member.Returns) && !member.Signature.Returns.IsParameter))
            return Outcome.Of(unknown);
        // Recursion is followed for one round.
        if (_running.IndexOf(method) != _running.LastIndexOf(method))
            return Outcome.Of(unknown);
        var question = new Question(member, false, arguments);
        if (_outcomes.ContainsKey(question) || !_runs.TryGetValue(member, out var count) || count < MaxRuns)
            return Once(question, RunBody) ?? Outcome.Of(unknown);

        // Without the details, branches are followed that the call would not take.
        arguments = Array.ConvertAll(arguments, static one => one.Vague());
        var vague = new Question(member, false, arguments);
        var found = Once(vague, RunBody) ?? Outcome.Of(unknown);
        return vague.Equals(question) ? found : found.Doubted();

        Outcome RunBody()
        {
            _runs[member] = _runs.TryGetValue(member, out var runs) ? runs + 1 : 1;
            var outcome = Guarded(member, method, () => method.Body is { } body && arguments.Length == method.Signature.Inputs
                ? new MethodRun(this, method, member, body).Run(arguments, 0, body.Instructions.Length)
                : Outcome.Undecided(member.Title, unknown));
            if (outcome.Result is { Type.IsUnknown: true, IsNull: not true } result)
                outcome = outcome with { Result = result with { Type = unknown.Type } };
            // If a hash code is computed where it cannot be followed, the name says what it is.
            if (member.Name == nameof(GetHashCode) && outcome.Carries(EffectCategory.UnverifiedCall))
                outcome = outcome.And(new Chain(EffectCategory.HashCode, member.Title, IsDoubtful: true));
            return outcome.Chains.IsEmpty || member.IsGenerated ? outcome : outcome.From(member.Title);
        }
    }

    /// <summary>Works out an answer once. Returns <see langword="null"/> while that is under way.</summary>
    private Outcome? Once(Question question, Func<Outcome> answer)
    {
        if (_outcomes.TryGetValue(question, out var known))
            return known;
        _outcomes.Add(question, null);
        return _outcomes[question] = answer();
    }

    /// <summary>Runs code one level deeper. If it lies too deep, the budget is spent or the code is damaged, it is undecided.</summary>
    private Outcome Guarded(IlMember member, LibraryMethod? method, Func<Outcome> run)
    {
        if (!CanGoDeeper)
            return Outcome.Undecided(member.Title, IlValue.Of(member.Returns));
        _running.Add(method);
        try
        {
            return run();
        }
        catch (Exception exception) when (Library.IsDamage(exception))
        {
            return Outcome.Undecided(member.Title, IlValue.Of(member.Returns));
        }
        finally
        {
            _running.RemoveAt(_running.Count - 1);
        }
    }

    private bool IsException(IlType type) => type.Name.EndsWith("Exception", StringComparison.Ordinal)
        && Linker.Lineage(type).Last().Type.Name.EndsWith("Exception", StringComparison.Ordinal);
}

/// <summary>A use of a member with what is known of its arguments: the key under which an outcome is kept.</summary>
internal sealed record Question(IlMember Member, bool IsVirtual, IlValue[] Arguments)
{
    private readonly int _hash =
        Arguments.Aggregate(Member.GetHashCode(), static (hash, one) => unchecked((hash * 31) + one.GetHashCode()));

    public bool Equals(Question? other) => other is not null && _hash == other._hash && IsVirtual == other.IsVirtual
        && Member.Equals(other.Member) && Arguments.SequenceEqual(other.Arguments);

    public override int GetHashCode() => _hash;
}
