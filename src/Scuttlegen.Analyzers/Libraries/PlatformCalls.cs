using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>Judges a library's use of a member whose code is not read, by the tables and by the arguments.</summary>
internal sealed class PlatformCalls(Exploration exploration, Tables tables)
{
    public const string Nullable = "System.Nullable`1";
    public const string Random = "System.Random";

    /// <summary>
    /// The effects that are named. Any other verdict, such as reflection or threads, means that the code cannot be judged.
    /// </summary>
    private const EffectCategory Named = EffectCategory.Clock | EffectCategory.Randomness | EffectCategory.InputOutput
        | EffectCategory.TimeZone | EffectCategory.Environment | EffectCategory.Culture | EffectCategory.HashCode
        | EffectCategory.FloatingPoint | EffectCategory.RuntimeVersion;

    private const EffectCategory Undecided = EffectCategory.UnverifiedCall;

    private readonly PlatformText _text = new(exploration);

    /// <summary>Whether a table has a verdict, which goes before what the code says.</summary>
    public bool IsListed(IlMember member) => tables.Judges(member.Signature.Id);

    public Outcome Call(IlMember callee, IlValue[] arguments, bool isVirtual, LibraryMethod? caller)
    {
        if (Evaluate(callee, arguments) is { } known)
            return Outcome.Of(known);
        // In a subclass, this only returns what Sample does.
        if (callee is { Owner.Name: Random, Name: "NextDouble" } && arguments is [{ IsExact: true } generator]
            && exploration.Linker.Override(generator.Type, SampleOf(callee)) is { } sample)
            return exploration.Call(sample, arguments, isVirtual: false, caller);

        if (isVirtual && callee is { Name: "GetHashCode" or "CompareTo", Signature.HasThis: true }
            && exploration.Linker.Lineage(arguments[0].Type).Last().Type is var simple
            && (simple.IsPrimitiveOrString || simple.Name == "System.Enum"))
        {
            callee = new IlMember(simple, callee.Signature.Of(simple), []);
        }

        var outcome = Outcome.Of(ResultOf(callee, arguments));
        var (category, isDoubtful) = tables.Judge(callee.Signature.Id)
            ?? (callee.Owner is { Assembly: "", Arguments.Length: 1 } || callee.Owner.Name.EndsWith("Exception", StringComparison.Ordinal)
                ? EffectCategory.Pure : Undecided, false);
        if (callee.Arguments is [var source] && Language.NumberConversions.Differs(callee.Name, source.Name, callee.Returns.Name))
            category = EffectCategory.RuntimeVersion;
        else if (category == EffectCategory.RuntimeVersion && callee.Name == nameof(Math.Round) && arguments is [_, { Constant: 0 }, ..])
            category = EffectCategory.Pure;
        if (_text.Judge(callee, arguments, category == EffectCategory.Culture, caller) is { } text)
            outcome = outcome.Using(isDoubtful ? text.Doubted() : text);
        else if (category != EffectCategory.Pure)
            outcome = outcome.Having(ChainOf(callee, category, isDoubtful));
        return WithCallbacks(outcome, callee, arguments, caller).And(FlowOf(callee, arguments, caller));
    }

    private static Chain ChainOf(IlMember callee, EffectCategory category, bool isDoubtful) =>
        new(Named.HasFlag(category) ? category : Undecided, callee.Title, isDoubtful) { ApiId = callee.Signature.Id };

    private static IlMember SampleOf(IlMember draw) =>
        new(draw.Owner, new Signature(Random, "Sample", false, true, 0, draw.Returns, []), []);

    /// <summary>The results that decide branches.</summary>
    private static IlValue? Evaluate(IlMember callee, IlValue[] arguments) => (callee.Owner.Name, callee.Name, arguments) switch
    {
        (Nullable, ".ctor", [_, var value]) => value with { IsNull = false, Constant = null, Owner = Owner.Constructor },
        (Nullable, "get_HasValue", [var value]) => Comparisons.Equality(false, value, IlValue.Null),
        ("System.Object", "ReferenceEquals", [var left, var right]) => Comparisons.Equality(true, left, right),
        ("System.String", "IsNullOrEmpty", [{ IsNull: true }]) => IlValue.Of(true),
        ("System.String", "IsNullOrEmpty", [{ Constant: string text }]) => IlValue.Of(text.Length == 0),
        (_, "get_Value", [var lazy]) when lazy[callee.Name] is { } value => lazy.Holding(value),
        _ => null,
    };

    private static IlValue ResultOf(IlMember callee, IlValue[] arguments)
    {
        var carried = arguments.Aggregate(EffectCategory.Pure, static (all, one) => all | one.Carries);
        if (!callee.Returns.IsPrimitiveOrString)
            carried &= ~EffectCategory.HashCode;
        var result = arguments switch
        {
            [var made, ..] when callee.Signature.IsConstructor => PlatformText.Made(made, callee, arguments),
            // Such as CultureInfo.InvariantCulture.
            [] when !callee.Returns.IsValueType => IlValue.Of(callee.Returns) with { IsNull = false },
            // An element of a collection belongs to whoever owns the collection.
            [var source, ..] when (callee.Signature.Returns.Referent.IsParameter && callee.Name != "Invoke")
                || callee.Name == "GetEnumerator" =>
                source.Holding(IlValue.Of(callee.Returns)),
            _ => IlValue.Of(callee.Returns),
        };
        return result.Carrying(carried);
    }

    /// <summary>
    /// The platform runs the delegates, comparers and state machines that it is given, unless it takes them as mere elements.
    /// </summary>
    private Outcome WithCallbacks(Outcome outcome, IlMember callee, IlValue[] arguments, LibraryMethod? caller)
    {
        if (callee is { Name: "Start", Arguments: [var machine] })
            return outcome.And(exploration.RunMachine(IlValue.New(machine), caller));
        var passed = arguments.Skip(callee.Signature.HasThis ? 1 : 0);
        foreach (var (type, argument) in callee.Signature.Parameters.Zip(passed, ValueTuple.Create))
        {
            if (argument.Constant is IlMember && !type.IsParameter)
            {
                var ran = exploration.Invoke(argument, null, caller);
                outcome = outcome.Using(ran);
                if (callee.Signature.IsConstructor && ran.Result is { } value)
                    outcome = outcome with { Result = outcome.Result!.With("get_Value", value) };
            }
            else if (CallbackOf(type) is { } name && exploration.Linker.Find(argument.Type) is { } declaration)
            {
                foreach (var method in declaration.Methods[name].Where(static one => one is { IsVirtual: true, Signature.HasThis: true }))
                {
                    var member = method.On(argument.Type);
                    IlValue[] given = [argument, .. method.Signature.Parameters.Select(one => IlValue.Of(member.Close(one)))];
                    outcome = outcome.And(exploration.Call(member, given, isVirtual: true, caller));
                }
            }
        }

        return outcome;
    }

    private static string? CallbackOf(IlType parameter) => parameter.Name switch
    {
        "System.Collections.Generic.IComparer`1" => "Compare",
        "System.Collections.Generic.IEqualityComparer`1" => "Equals",
        "System.Collections.Generic.IEnumerable`1" => "GetEnumerator",
        _ => null,
    };

    /// <summary>What the call changes, and whether it depends on an order that is not defined.</summary>
    private Outcome FlowOf(IlMember callee, IlValue[] arguments, LibraryMethod? caller)
    {
        var (signature, flow, outcome) = (callee.Signature, tables.FlowOf(callee.Signature), Outcome.Nothing);
        var kinds = flow?.Kinds ?? ApiFlows.None;
        var enumerated = callee.Name == "GetEnumerator" ? arguments.Take(1)
            : arguments.Skip(signature.HasThis ? 1 : 0).Where((_, index) => CallbackOf(signature.Parameters[index]) == "GetEnumerator");
        if ((kinds & ApiFlows.OrderFree) == 0 && !tables.IsUnordered(signature.IsConstructor ? callee.Owner : IlType.Unknown)
            && enumerated.Any(sequence => tables.IsUnordered(sequence.Type)))
        {
            outcome = outcome.And(new Chain(EffectCategory.UnorderedEnumeration, callee.Title, IsDoubtful: true));
        }

        var changes = (kinds & ApiFlows.Mutates) != 0
            || ((kinds & ApiFlows.Reads) == 0 && signature is { HasThis: true, ReturnsVoid: true });
        if (!changes || callee.Name is ".ctor" or "Dispose" or "MoveNext" or "Reset" or "Invoke" or "Deconstruct"
            || PlatformText.IsHandler(callee.Owner))
            return outcome;
        var isKeyed = tables.IsUnordered(callee.Owner) || callee.Owner.Name == "System.Collections.Hashtable";
        foreach (var index in (flow?.Mutated is [_, ..] listed ? listed : [0]).Where(index => (uint)index < arguments.Length))
            outcome = outcome.And(Changes.Of(arguments[index], callee.Title, isKeyed, caller));
        return outcome;
    }
}
