using System.Reflection.Metadata;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>
/// Finds the effects of a constructor that only give a member its first value, as in <c>Id = Guid.NewGuid()</c>. They are harmless if the
/// caller sets that member again.
/// </summary>
internal sealed class FirstValues(Tokens tokens, IlBody constructor)
{
    /// <summary>Sets <see cref="Chain.StoredIn"/> for the effects of one statement, which ends with the given instruction.</summary>
    public Outcome Mark(Outcome statement, Instruction last) => statement.Map(chain =>
    {
        var members = last.Code == ILOpCode.Call && tokens.MemberOf(last.Operand).Signature.IsConstructor ? chain.StoredIn
            : MemberAt(last, "set_") is { } member ? [member]
            : null;
        return chain with { StoredIn = members?.Any(IsRead) == false ? members : null };
    });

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
