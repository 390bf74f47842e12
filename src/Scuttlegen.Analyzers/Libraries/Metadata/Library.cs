using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Scuttlegen.Analyzers.Libraries.Metadata;

/// <summary>
/// An assembly with its IL, read from bytes in memory. Parts are decoded when they are first needed, so any member may find damage:
/// see <see cref="IsDamage"/>. Safe for use by many threads.
/// </summary>
internal sealed class Library
{
    private static long _opened;

    private readonly PEReader _image;
    private readonly Lazy<Dictionary<string, TypeDefinitionHandle>> _handles;
    private readonly Lazy<Dictionary<string, string>> _forwarded;
    private readonly Lazy<ILookup<string, TypeDefinitionHandle>> _derived;
    private readonly ConcurrentDictionary<TypeDefinitionHandle, LibraryType> _types = new();

    private Library(PEReader image, int size)
    {
        (_image, Size, Reader) = (image, size, image.GetMetadataReader());
        var assembly = Reader.GetAssemblyDefinition();
        Name = Reader.GetString(assembly.Name);
        Tokens = new Tokens(Reader, Name);
        IsReferenceAssembly = Has(assembly.GetCustomAttributes(), "System.Runtime.CompilerServices.ReferenceAssemblyAttribute");
        IsAsserted = Asserts(assembly.GetCustomAttributes());
        _handles = new(() => FirstOfEach(Reader.TypeDefinitions.Select(handle => (Tokens.TypeOf(handle).Name, handle))));
        _forwarded = new(() => FirstOfEach(Reader.ExportedTypes.Select(Reader.GetExportedType)
            .Where(static type => type.Implementation.Kind == HandleKind.AssemblyReference)
            .Select(type => (Tokens.NameOf(type.Namespace, type.Name),
                Reader.GetString(Reader.GetAssemblyReference((AssemblyReferenceHandle)type.Implementation).Name)))));
        _derived = new(() => Reader.TypeDefinitions
            .SelectMany(handle => TypeOf(handle).Supertypes, static (handle, above) => (above.Name, handle))
            .ToLookup(static pair => pair.Name, static pair => pair.handle, StringComparer.Ordinal));
    }

    /// <summary>Differs for each assembly that this process has opened, and for each new version of one.</summary>
    public long Id { get; } = Interlocked.Increment(ref _opened);

    public string Name { get; }

    /// <summary>In bytes.</summary>
    public int Size { get; }

    /// <summary>Whether the assembly has only declarations, and no code.</summary>
    public bool IsReferenceAssembly { get; }

    /// <summary>Whether the whole assembly is marked <c>[Deterministic]</c>.</summary>
    public bool IsAsserted { get; }

    public MetadataReader Reader { get; }

    public Tokens Tokens { get; }

    /// <summary>Returns <see langword="null"/> if the bytes are not an assembly.</summary>
    public static Library? Open(ImmutableArray<byte> bytes)
    {
        try
        {
            return new Library(new PEReader(bytes), bytes.Length);
        }
        catch (Exception exception) when (IsDamage(exception))
        {
            return null;
        }
    }

    /// <summary>Whether such an exception comes of metadata or IL that makes no sense.</summary>
    public static bool IsDamage(Exception exception) =>
        exception is BadImageFormatException or ArgumentException or InvalidOperationException or InvalidCastException or OverflowException
            or IndexOutOfRangeException;

    public LibraryType? Find(string name) => _handles.Value.TryGetValue(name, out var handle) ? TypeOf(handle) : null;

    public LibraryType TypeOf(TypeDefinitionHandle handle) =>
        _types.TryGetValue(handle, out var known) ? known : _types.GetOrAdd(handle, new LibraryType(this, handle));

    /// <summary>The assembly to which this one forwards the type, or a type around it.</summary>
    public string? HomeOf(string type)
    {
        for (var end = type.Length; end > 0; end = type.LastIndexOf('.', end - 1))
        {
            if (_forwarded.Value.TryGetValue(type.Substring(0, end), out var assembly))
                return assembly;
        }

        return null;
    }

    /// <summary>The types here that name the given type as their base class or as an interface.</summary>
    public IEnumerable<LibraryType> DerivedFrom(string type) => _derived.Value[type].Select(TypeOf);

    public MethodBodyBlock BodyAt(int address) => _image.GetMethodBody(address);

    public bool Asserts(CustomAttributeHandleCollection attributes) => Has(attributes, Attributes.FullName(Attributes.Deterministic));

    private bool Has(CustomAttributeHandleCollection attributes, string type) =>
        attributes.Any(handle => Tokens.MemberOf(Reader.GetCustomAttribute(handle).Constructor).Owner.Name == type);

    private static Dictionary<string, T> FirstOfEach<T>(IEnumerable<(string Name, T Value)> pairs)
    {
        var found = new Dictionary<string, T>(StringComparer.Ordinal);
        foreach (var (name, value) in pairs.Where(pair => !found.ContainsKey(pair.Name)))
            found.Add(name, value);
        return found;
    }
}
