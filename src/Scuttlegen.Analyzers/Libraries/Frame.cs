namespace Scuttlegen.Analyzers.Libraries;

/// <summary>The variables and the stack at one instruction.</summary>
internal sealed class Frame(IlValue[] variables, List<IlValue> stack, bool isFallback)
{
    private readonly List<IlValue> _stack = stack;

    public IlValue[] Variables { get; } = variables;

    /// <summary>
    /// Whether the instruction runs only if something is missing: after a test found an unknown value to be null, as in
    /// <c>culture ?? CultureInfo.CurrentCulture</c>, or in a <c>catch</c> block. Effects are doubtful there.
    /// </summary>
    public bool IsFallback { get; private set; } = isFallback;

    public int Size => Variables.Length + _stack.Count;

    public bool IsBetweenStatements => _stack.Count == 0;

    public Frame Copy(bool isFallback = false) => new([.. Variables], [.. _stack], IsFallback || isFallback);

    /// <summary>The frame at the start of an exception handler.</summary>
    public Frame InHandler(bool catches) => new([.. Variables], catches ? [IlValue.Unknown] : [], IsFallback || catches);

    public void Push(IlValue value) => _stack.Add(value);

    /// <summary>Takes a value, which may be an address. A part of a static constructor may begin with values on the stack.</summary>
    public IlValue PopAddress()
    {
        if (_stack is not [.., var top])
            return IlValue.Unknown;
        _stack.RemoveAt(_stack.Count - 1);
        return top;
    }

    /// <summary>Takes a value. For the address of a variable, that is the variable's value.</summary>
    public IlValue Pop() => Read(PopAddress());

    /// <summary>Takes values, which may be addresses, in the order in which they were pushed.</summary>
    public IlValue[] PopAddresses(int count)
    {
        var values = new IlValue[count];
        while (count > 0)
            values[--count] = PopAddress();
        return values;
    }

    public IlValue Read(IlValue value) =>
        value.Variable is not { } variable ? value : Variables[variable] is { Variable: null } held ? held : IlValue.Unknown;

    /// <summary>Writes through an address, if it is that of a variable.</summary>
    public void Write(IlValue address, IlValue value)
    {
        if (address.Variable is { } variable)
            Variables[variable] = value;
    }

    /// <summary>Keeps what holds for both frames, and says whether that has changed this one.</summary>
    public bool Join(Frame other)
    {
        if (_stack.Count != other._stack.Count)
            throw new BadImageFormatException("Two paths reach an instruction with different stacks.");
        var changed = IsFallback && !other.IsFallback;
        IsFallback &= other.IsFallback;
        return Join(Variables, other.Variables) | Join(_stack, other._stack) | changed;
    }

    private static bool Join(IList<IlValue> mine, IList<IlValue> theirs)
    {
        var changed = false;
        for (var index = 0; index < mine.Count; index++)
        {
            var before = mine[index];
            mine[index] = before.Join(theirs[index]);
            changed |= !before.Equals(mine[index]);
        }

        return changed;
    }
}
