using System.Reflection;
using System.Reflection.Metadata;
using System.Runtime.CompilerServices;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Recognizes private caches. All code that reads a cache fills it first, so callers cannot see whether it was filled.</summary>
internal static class Caches
{
    private static readonly ConditionalWeakTable<LibraryType, ILookup<string, LibraryMethod>> Readers = new();

    /// <summary>Whether a store fills a field on its first use, as in <c>_total ??= Sum()</c>, or behind a flag.</summary>
    public static bool IsFilled(LibraryMethod method, IlMember field, int store)
    {
        if (field.Owner.Name != method.Type.Name.Name || method.Signature.IsConstructor || !IsPrivate(method.Type, field.Name))
            return false;
        var readers = ReadersOf(method.Type, field.Name).ToList();
        if (readers.Count == 0 || !readers.TrueForAll(reader => IsQuery(reader) && Runs(reader, method, field.Name)))
            return false;
        var body = method.Body!;
        var stores = Enumerable.Range(1, body.Instructions.Length - 1).Where(at => body.Instructions[at].Code == ILOpCode.Stfld).ToList();
        return stores.Exists(body.FillsCache) && stores.Exists(at => !IsConstant(body.Instructions[at - 1]))
            && !StatementBefore(body, store).Any(one => IsInput(one, method, body.Instructions[store].Operand));
    }

    /// <summary>Whether a field is a dictionary in which methods only remember their own results.</summary>
    public static bool IsTable(LibraryType type, string field)
    {
        var users = ReadersOf(type, field).Where(static method => !DictionaryCalls(method).Select(static one => one.Member.Name)
            .SequenceEqual(["Clear"])).ToList();
        return IsPrivate(type, field) && users.Count > 0 && users.TrueForAll(Memoizes);
    }

    private static bool Memoizes(LibraryMethod method)
    {
        var calls = DictionaryCalls(method).ToList();
        if (!calls.Exists(one => method.Signature.Returns.Equals(one.Member.Owner.Arguments.Last()))
            || calls.Exists(static one => one.Member.Name is "get_Count" or "Remove"))
            return false;
        if (calls.Exists(static one => one.Member.Name == "GetOrAdd"))
            return true;

        // A branch after the lookup must be able to skip each store.
        var lookup = calls.Find(static one => one.Member.Name is "TryGetValue" or "ContainsKey");
        return lookup.Member is not null && calls.FindAll(static one => one.Member.Name is "set_Item" or "Add" or "TryAdd") is [var store]
            && method.Body!.Instructions.Take(store.Index).Skip(lookup.Index)
                .Any(one => one.Code == ILOpCode.Ret || one.Targets.Any(target => target > store.Index));
    }

    private static IEnumerable<(IlMember Member, int Index)> DictionaryCalls(LibraryMethod method) => UsesIn(method, ILOpCode.Callvirt)
        .Where(static one => one.Member.Owner is { Arguments.Length: 2 } owner
            && owner.ShortName.EndsWith("Dictionary", StringComparison.Ordinal));

    private static bool IsQuery(LibraryMethod method) => method.IsPrivate || !method.Signature.ReturnsVoid;

    private static bool Runs(LibraryMethod reader, LibraryMethod filler, string field) =>
        UsesIn(reader, ILOpCode.Stfld).Any(one => one.Member.Name == field)
        || UsesIn(reader, ILOpCode.Call).Any(one => one.Member.Signature.Text == filler.Signature.Text);

    private static bool IsConstant(Instruction value) => value.Code is ILOpCode.Ldc_i4 or ILOpCode.Ldnull or ILOpCode.Ldstr;

    /// <summary>A cached value depends neither on an argument nor on the field's earlier value.</summary>
    private static bool IsInput(Instruction read, LibraryMethod method, int field) => read.Code switch
    {
        ILOpCode.Ldfld or ILOpCode.Ldflda => read.Operand == field,
        ILOpCode.Ldloc or ILOpCode.Ldloca => read.Operand > 0 && method.Signature.Parameters.Length > 0,
        _ => false,
    };

    private static IEnumerable<Instruction> StatementBefore(IlBody body, int store) => body.Instructions.Take(store).Reverse()
        .TakeWhile(static one => one.Targets.Length == 0 && one.Code is not (ILOpCode.Stfld or ILOpCode.Ret));

    private static bool IsPrivate(LibraryType type, string field) =>
        type.Fields[field].Any(static flags => (flags & FieldAttributes.FieldAccessMask) == FieldAttributes.Private);

    private static IEnumerable<LibraryMethod> ReadersOf(LibraryType type, string field) => Readers.GetValue(type, static key => key.Nested
        .Prepend(key).SelectMany(static one => one.AllMethods).Where(static method => !method.Signature.IsConstructor)
        .SelectMany(static method => FieldsReadBy(method), static (method, name) => (Method: method, Name: name))
        .Distinct().ToLookup(static pair => pair.Name, static pair => pair.Method))[field];

    // '_total = null' takes the address of a nullable field, but does not read it. Nor does a copy into the same field.
    private static IEnumerable<string> FieldsReadBy(LibraryMethod method) => UsesIn(method, ILOpCode.Ldflda)
        .Where(use => method.Body!.Instructions[use.Index + 1].Code != ILOpCode.Initobj)
        .Concat(UsesIn(method, ILOpCode.Ldfld).Where(use => !IsCopied(method.Body!.Instructions, use.Index)))
        .Select(static use => use.Member.Name);

    private static bool IsCopied(Instruction[] code, int load) =>
        code[load + 1].Code == ILOpCode.Stfld && code[load + 1].Operand == code[load].Operand;

    private static IEnumerable<(IlMember Member, int Index)> UsesIn(LibraryMethod method, ILOpCode code) => Enumerable
        .Range(0, method.Body?.Instructions.Length ?? 0).Where(index => method.Body!.Instructions[index].Code == code)
        .Select(index => (method.Type.Library.Tokens.MemberOf(method.Body!.Instructions[index].Operand), index));
}
