using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Finds the elements of sequences. Iterators and enumerators of a library are run to get them.</summary>
internal sealed class SequenceReader(CallRun call, IlObject site)
{
    public ObjectSet ElementsOf(IlObject sequence)
    {
        var stored = StoredIn(sequence);
        if (call.Types.DeclarationOf(sequence.Type) is not { IsInterface: false })
            return stored;
        return stored.Or(EnumeratorsOf(sequence).Map(Enumerate));
    }

    private ObjectSet StoredIn(IlObject holder) => call.Heap.Read(ObjectSet.Of(holder), IlField.Elements);

    private ObjectSet EnumeratorsOf(IlObject sequence)
    {
        if (Run(sequence, "GetEnumerator") is { } enumerators)
            return enumerators;

        // A new object may be an enumerator itself.
        return sequence.IsCallers ? ObjectSet.None : ObjectSet.Of(sequence);
    }

    private ObjectSet Enumerate(IlObject enumerator)
    {
        if (Run(enumerator, "MoveNext") is null)
            return StoredIn(enumerator);

        // The second step sees the variables that the first has stored.
        Run(enumerator, "MoveNext");
        return Run(enumerator, "get_Current") ?? ObjectSet.None;
    }

    /// <returns><see langword="null"/> if the class has no such method without parameters.</returns>
    private ObjectSet? Run(IlObject receiver, string name)
    {
        var found = call.Linker.Lineage(receiver.Type)
            .TakeWhile(static one => !IlTypeFacts.IsPlatform(one.Type))
            .SelectMany(one => MethodsNamed(name, one.Type, one.Declaration))
            .FirstOrDefault(static method => method.Signature is { HasThis: true, Inputs: 1 });
        return found is null ? null : call.Call(found, [ObjectSet.Of(receiver)], isVirtual: false, site);
    }

    private static IEnumerable<IlMember> MethodsNamed(string name, IlType type, LibraryType? declaration)
    {
        if (declaration is null)
            return [];

        // The name of an explicit implementation begins with its interface.
        return declaration.Methods
            .Where(named => named.Key.Split('.').Last() == name)
            .SelectMany(static named => named)
            .Select(method => method.On(type));
    }
}
