using System.Collections.Immutable;
using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>
/// Finds the effects of a constructor that only give a member its first value, as in <c>Id = Guid.NewGuid()</c>. They are harmless if the
/// caller sets that member again.
/// </summary>
internal sealed class FirstValues(Linker linker, Tokens tokens, IlBody constructor)
{
    /// <summary>Sets <see cref="Chain.StoredIn"/> for the effects of one statement, which ends with the given instruction.</summary>
    public Outcome Mark(Outcome statement, Instruction last) => statement.Map(chain =>
    {
        var members = last.Code == ILOpCode.Call && tokens.MemberOf(last.Operand).Signature.IsConstructor
            ? chain.StoredIn ?? StoredBy(tokens.MemberOf(last.Operand))
            : MemberAt(last, "set_") is { } member ? [member]
            : null;
        return chain with { StoredIn = members?.Any(IsRead) == false ? members : null };
    });

    /// <summary>The members that get the arguments in <c>: this(Guid.NewGuid())</c>, if that constructor only stores them.</summary>
    private ImmutableHashSet<string>? StoredBy(IlMember called) => linker.Find(called)?.Method is { Body: { } body } method
        ? new FirstValues(linker, method.Type.Library.Tokens, body).OnlyStored()
        : null;

    private ImmutableHashSet<string>? OnlyStored()
    {
        var stored = constructor.Instructions
            .Where(static one => one.Code is not (ILOpCode.Ldloc or ILOpCode.Nop or ILOpCode.Ret))
            .Where(one => one.Code != ILOpCode.Call || tokens.MemberOf(one.Operand) is not { Owner.Name: "System.Object", Name: ".ctor" })
            .Select(one => MemberAt(one, "set_"))
            .ToList();
        return stored.Contains(null) ? null : [.. stored.OfType<string>()];
    }

    private bool IsRead(string member) => constructor.Instructions.Any(instruction => MemberAt(instruction, "get_") == member);

    /// <summary>The field or property that an instruction sets or gets. A backing field goes by the name of its property.</summary>
    private string? MemberAt(Instruction instruction, string accessor) => (instruction.Code, accessor) switch
    {
        (ILOpCode.Stfld, "set_") or (ILOpCode.Ldfld or ILOpCode.Ldflda, "get_") =>
            tokens.MemberOf(instruction.Operand).Name.TrimStart('<').Split('>')[0],
        (ILOpCode.Call or ILOpCode.Callvirt, _) when tokens.MemberOf(instruction.Operand).Name is var name
            && name.StartsWith(accessor, StringComparison.Ordinal) => name[accessor.Length..],
        _ => null,
    };
}
