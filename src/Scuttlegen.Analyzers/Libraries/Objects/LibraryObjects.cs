using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>
/// Says what the methods of libraries do with objects, and what their classes hold. Later compilations reuse a summary until an assembly
/// behind it changes. Safe for use by many threads.
/// </summary>
internal sealed class LibraryObjects(Compilation compilation, LibraryFiles files, Tables tables)
{
    private const int MaxKept = 4096;

    private static readonly ConditionalWeakTable<Library, ConcurrentDictionary<(IlMember, IlType, bool, string), Answer>> Kept = new();

    private readonly ConcurrentDictionary<ITypeSymbol, bool> _foreign = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ITypeSymbol, ITypeSymbol[]> _held = new(SymbolEqualityComparer.Default);

    public SymbolFinder Names { get; } = new(compilation);

    /// <summary>Whether the type is declared in another project or a package, and not by .NET or Scuttlegen.</summary>
    public bool IsForeign(ITypeSymbol? type) => type is INamedTypeSymbol { ContainingAssembly: { } assembly }
        && !SymbolEqualityComparer.Default.Equals(assembly, compilation.Assembly)
        && _foreign.GetOrAdd(type.OriginalDefinition, static key => !CallRun.IsPlatform(Symbols.TypeOf(key)));

    /// <returns><see langword="null"/> if a table judges the method, or its code cannot be read.</returns>
    public CallSummary? SummaryOf(IMethodSymbol method, ITypeSymbol? receiver, bool isVirtual, CancellationToken cancellation)
    {
        if (!IsForeign(method.ContainingType) || Symbols.MemberOf(method) is not { } member || tables.Lists(member.Signature)
            || files.Open(method.ContainingAssembly.Name, cancellation) is not { } library)
            return null;
        var kept = Kept.GetOrCreateValue(library);
        var type = IsForeign(receiver) ? Symbols.TypeOf(receiver) : member.Owner;
        var key = (member, type, isVirtual, tables.Key);
        if (kept.TryGetValue(key, out var known)
            && Array.TrueForAll(known.Assemblies, one => files.Open(one.Name, cancellation)?.Id == one.Id))
            return known.Summary;
        if (kept.Count >= MaxKept)
            kept.Clear();
        var linker = new Linker(name => files.Open(name, cancellation));
        var summary = UnlessDamaged(() => new CallRun(linker, tables, cancellation).Summarize(member, type, isVirtual));
        kept[key] = new Answer(summary, [.. linker.Asked]);
        return summary;
    }

    /// <summary>Whether a library's type leads to nothing that can change.</summary>
    public bool IsImmutable(ITypeSymbol type)
    {
        if (!IsForeign(type) || files.Open(type.ContainingAssembly.Name, CancellationToken.None) is null)
            return false;
        var reader = new CallRun(new Linker(name => files.Open(name, CancellationToken.None)), tables, CancellationToken.None);
        return UnlessDamaged(() => reader.IsScalar(Symbols.TypeOf(type)));
    }

    /// <summary>The subclasses of a library's type, and the types of its fields. The compiler does not show private fields.</summary>
    public ITypeSymbol[] HeldBy(INamedTypeSymbol type) => !IsForeign(type) ? []
        : _held.GetOrAdd(type.OriginalDefinition, key => UnlessDamaged(() => FindHeld(Symbols.TypeOf(key))) ?? [compilation.ObjectType]);

    /// <summary>Whether a public method of the class sets the automatic property of its own object again.</summary>
    public bool IsSetAgain(IPropertySymbol property, INamedTypeSymbol type, CancellationToken cancellation)
    {
        // An editor sees the source, and need not compile it to find that there is no setter.
        if (property is { SetMethod: null, DeclaringSyntaxReferences.IsEmpty: false })
            return false;
        var owner = property.ContainingType;
        var library = files.Open(owner.ContainingAssembly.Name, cancellation);
        if (UnlessDamaged(() => library?.Find(Symbols.TypeOf(owner).Name)?.Methods["set_" + property.Name].FirstOrDefault()) is null)
            return false;
        return Effects.Subtypes.Bases(type).SelectMany(static one => one.GetMembers()).OfType<IMethodSymbol>()
            .Where(static one => one is { MethodKind: MethodKind.Ordinary, DeclaredAccessibility: Accessibility.Public, IsStatic: false })
            .SelectMany(method => SummaryOf(method, type, isVirtual: false, cancellation)?.Changes ?? [])
            .Any(change => change.Kind == ChangeKind.Seen && change.Name == $"{owner.Name}.{property.Name}");
    }

    private ITypeSymbol[]? FindHeld(IlType type)
    {
        var linker = new Linker(name => files.Open(name, CancellationToken.None));
        if (linker.Find(type) is not { } declaration || Linker.ClassesOf(type, declaration, null) is not { } classes)
            return null;
        var fields = linker.Lineage(type)
            .SelectMany(static one => CallRun.IsPlatform(one.Type) ? one.Type.Arguments
                : one.Declaration?.FieldTypes.Select(held => held.In(one.Type.Arguments, [])) ?? []);
        return [.. fields.Concat(classes.Where(one => one.Name != type.Name)).Select(Names.TypeOf).OfType<ITypeSymbol>()];
    }

    /// <summary>Damaged code counts as code that is not at hand. SCUT2007 reports calls of it.</summary>
    private static T? UnlessDamaged<T>(Func<T?> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (Library.IsDamage(exception))
        {
            return default;
        }
    }

    private sealed record Answer(CallSummary? Summary, (string Name, long? Id)[] Assemblies);
}
