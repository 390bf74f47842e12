using System.Collections.Concurrent;
using System.Reflection.Metadata;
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
        && _foreign.GetOrAdd(type.OriginalDefinition, static key => !IlTypeFacts.IsPlatform(Symbols.TypeOf(key)));

    /// <returns><see langword="null"/> if a table judges the method, or its code cannot be read.</returns>
    public CallSummary? SummaryOf(IMethodSymbol method, ITypeSymbol? receiver, bool isVirtual, CancellationToken cancellation)
    {
        if (!IsForeign(method.ContainingType))
            return null;
        if (Symbols.MemberOf(method) is not { } member || tables.Lists(member.Signature))
            return null;
        if (LibraryOf(method, cancellation) is not { } library)
            return null;

        var kept = Kept.GetOrCreateValue(library);
        var type = IsForeign(receiver) ? Symbols.TypeOf(receiver) : member.Owner;
        var key = (member, type, isVirtual, tables.Key);
        if (kept.TryGetValue(key, out var known) && IsCurrent(known, cancellation))
            return known.Summary;
        if (kept.Count >= MaxKept)
            kept.Clear();

        var linker = NewLinker(cancellation);
        var summary = UnlessDamaged(() => new CallRun(linker, tables, cancellation).Summarize(member, type, isVirtual));
        kept[key] = new Answer(summary, [.. linker.Asked]);
        return summary;
    }

    /// <summary>Whether a library's type leads to nothing that can change.</summary>
    public bool IsImmutable(ITypeSymbol type)
    {
        if (!IsForeign(type) || LibraryOf(type, CancellationToken.None) is null)
            return false;
        var types = new IlTypeFacts(NewLinker(CancellationToken.None));
        return UnlessDamaged(() => types.IsScalar(Symbols.TypeOf(type)));
    }

    /// <summary>The subclasses of a library's type, and the types of its fields. The compiler does not show private fields.</summary>
    public ITypeSymbol[] HeldBy(INamedTypeSymbol type)
    {
        if (!IsForeign(type))
            return [];
        return _held.GetOrAdd(type.OriginalDefinition, definition =>
        {
            // A type that cannot be read may hold anything.
            var held = UnlessDamaged(() => FindHeld(Symbols.TypeOf(definition)));
            return held ?? [compilation.ObjectType];
        });
    }

    /// <summary>Whether a public method of the class sets the automatic property of its own object again.</summary>
    public bool IsSetAgain(IPropertySymbol property, INamedTypeSymbol type, CancellationToken cancellation)
    {
        if (!HasSetter(property, cancellation))
            return false;
        var name = $"{property.ContainingType.Name}.{property.Name}";
        return PublicMethodsOf(type)
            .SelectMany(method => SummaryOf(method, type, isVirtual: false, cancellation)?.Changes ?? [])
            .Any(change => change.Kind == ChangeKind.Seen && change.Name == name);
    }

    /// <summary>Whether a static method does nothing with a parameter but call these getters on it.</summary>
    public bool OnlyCalls(IParameterSymbol parameter, HashSet<string> getters, CancellationToken cancellation) => UnlessDamaged(() =>
    {
        if (Symbols.MemberOf(parameter.ContainingSymbol) is not { } member
            || NewLinker(cancellation).Find(member) is not ({ Body.Instructions: var code } method, _))
            return false;
        return Enumerable.Range(0, code.Length - 1)
            .Where(index => code[index].Code is ILOpCode.Ldloc or ILOpCode.Ldloca && code[index].Operand == parameter.Ordinal)
            .Select(index => code[index + 1])
            .All(next => next.Code is ILOpCode.Call or ILOpCode.Callvirt && getters.Contains(NameOf(next.Operand)))
            && code is not [{ Code: ILOpCode.Ldnull }, { Code: ILOpCode.Throw }];

        string NameOf(int token) => method.Type.Library.Tokens.MemberOf(token).Name;
    });

    private static IEnumerable<IMethodSymbol> PublicMethodsOf(INamedTypeSymbol type) => Effects.Subtypes.Bases(type)
        .SelectMany(static one => one.GetMembers())
        .OfType<IMethodSymbol>()
        .Where(static one => one is { MethodKind: MethodKind.Ordinary, DeclaredAccessibility: Accessibility.Public, IsStatic: false });

    private bool HasSetter(IPropertySymbol property, CancellationToken cancellation)
    {
        // An editor sees the source, and need not compile it to find that there is no setter.
        if (property is { SetMethod: null, DeclaringSyntaxReferences.IsEmpty: false })
            return false;
        if (LibraryOf(property, cancellation) is not { } library)
            return false;
        return UnlessDamaged(() =>
        {
            var owner = library.Find(Symbols.TypeOf(property.ContainingType).Name);
            return owner is not null && owner.Methods.Contains("set_" + property.Name);
        });
    }

    private ITypeSymbol[]? FindHeld(IlType type)
    {
        var linker = NewLinker(CancellationToken.None);
        if (linker.Find(type) is not { } declaration)
            return null;
        if (Linker.ClassesOf(type, declaration, null) is not { } classes)
            return null;
        var fields = linker.Lineage(type).SelectMany(static one => FieldTypesOf(one.Type, one.Declaration));
        var subclasses = classes.Where(one => one.Name != type.Name);
        return [.. fields.Concat(subclasses).Select(Names.TypeOf).OfType<ITypeSymbol>()];
    }

    private static IEnumerable<IlType> FieldTypesOf(IlType type, LibraryType? declaration)
    {
        // A base class such as List<T> holds its type arguments.
        if (IlTypeFacts.IsPlatform(type))
            return type.Arguments;
        return declaration?.FieldTypes.Select(held => held.In(type.Arguments, [])) ?? [];
    }

    private Library? LibraryOf(ISymbol symbol, CancellationToken cancellation) => files.Open(symbol.ContainingAssembly.Name, cancellation);

    private Linker NewLinker(CancellationToken cancellation) => new(name => files.Open(name, cancellation));

    private bool IsCurrent(Answer answer, CancellationToken cancellation) =>
        Array.TrueForAll(answer.Assemblies, one => files.Open(one.Name, cancellation)?.Id == one.Id);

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
