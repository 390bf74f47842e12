using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Metadata;

/// <summary>The declaration of a type in a <see cref="Metadata.Library"/>.</summary>
internal sealed class LibraryType(Library library, TypeDefinitionHandle handle)
{
    private readonly TypeDefinition _definition = library.Reader.GetTypeDefinition(handle);

    // Two threads may both work these out. They get equal results.
    private ILookup<string, LibraryMethod>? _methods;
    private ILookup<string, FieldAttributes>? _fields;
    private ILookup<string, (IlMember Slot, IlMember Body)>? _explicit;

    public Library Library { get; } = library;

    /// <summary>The type without type arguments.</summary>
    public IlType Name => Library.Tokens.TypeOf(handle);

    public IlType Base => Library.Tokens.TypeOf(_definition.BaseType);

    /// <summary>The base class, and the interfaces that the declaration lists.</summary>
    public IEnumerable<IlType> Supertypes => _definition.GetInterfaceImplementations()
        .Select(one => Library.Tokens.TypeOf(Library.Reader.GetInterfaceImplementation(one).Interface)).Prepend(Base);

    public bool IsInterface => (_definition.Attributes & TypeAttributes.Interface) != 0;

    public bool IsAbstract => (_definition.Attributes & TypeAttributes.Abstract) != 0;

    public bool IsSealed => (_definition.Attributes & TypeAttributes.Sealed) != 0;

    public bool IsStruct => Base.Name == "System.ValueType";

    public bool IsDelegate => Base.Name == "System.MulticastDelegate";

    public bool IsAsserted => Library.IsAsserted || Library.Asserts(_definition.GetCustomAttributes());

    public IEnumerable<LibraryMethod> AllMethods => Methods.SelectMany(static overloads => overloads);

    public IEnumerable<LibraryType> Nested => _definition.GetNestedTypes().Select(Library.TypeOf);

    /// <summary>By name.</summary>
    public ILookup<string, LibraryMethod> Methods => _methods ??= _definition.GetMethods()
        .ToLookup(one => Library.Reader.GetString(Library.Reader.GetMethodDefinition(one).Name), one => new LibraryMethod(this, one));

    /// <summary>By name.</summary>
    public ILookup<string, FieldAttributes> Fields => _fields ??= _definition.GetFields().Select(Library.Reader.GetFieldDefinition)
        .ToLookup(one => Library.Reader.GetString(one.Name), static one => one.Attributes);

    /// <summary>The types of the instance fields.</summary>
    public IEnumerable<IlType> FieldTypes => _definition.GetFields()
        .Where(one => (Library.Reader.GetFieldDefinition(one).Attributes & FieldAttributes.Static) == 0)
        .Select(one => Library.Tokens.MemberOf(one).Signature.Returns);

    /// <summary>Explicit implementations, by the name of the slot.</summary>
    public ILookup<string, (IlMember Slot, IlMember Body)> Explicit => _explicit ??= _definition.GetMethodImplementations()
        .Select(Library.Reader.GetMethodImplementation)
        .Select(one => (Slot: Library.Tokens.MemberOf(one.MethodDeclaration), Body: Library.Tokens.MemberOf(one.MethodBody)))
        .ToLookup(static one => one.Slot.Name);

    /// <summary>
    /// This type with the type arguments under which it is an <paramref name="above"/>, one of its <see cref="Supertypes"/>;
    /// <see langword="null"/> if there are none.
    /// </summary>
    public IlType? As(IlType above) => Supertypes.FirstOrDefault(one => one.In([], []).CanBe(above) && !one.IsUnknown) is { } declared
        ? Name.With([.. _definition.GetGenericParameters().Select((_, ordinal) =>
            declared.Arguments.IndexOf(IlType.Parameter(ordinal, isOfMethod: false)) is >= 0 and var at && at < above.Arguments.Length
                ? above.Arguments[at]
                : IlType.Unknown)])
        : null;

    public LibraryMethod? Find(Signature signature) =>
        Methods[signature.Name].FirstOrDefault(method => method.Signature.Text == signature.Text);
}

/// <summary>The declaration of a method in a <see cref="Library"/>.</summary>
internal sealed class LibraryMethod(LibraryType type, MethodDefinitionHandle handle)
{
    private Signature? _signature;
    private IlBody? _body;
    private bool? _isAsserted;

    public LibraryType Type { get; } = type;

    public Signature Signature => _signature ??= Type.Library.Tokens.MemberOf(handle).Signature;

    public bool IsVirtual => Is(MethodAttributes.Virtual);

    public bool IsAbstract => Is(MethodAttributes.Abstract);

    public bool IsPrivate => (Definition.Attributes & MethodAttributes.MemberAccessMask) == MethodAttributes.Private;

    /// <summary>Whether the method overrides none of a base class.</summary>
    public bool IsNewSlot => Is(MethodAttributes.NewSlot);

    /// <summary>Whether <c>[Deterministic]</c> stands on the method, its type or its assembly.</summary>
    public bool IsAsserted => _isAsserted ??= Type.IsAsserted || Type.Library.Asserts(Definition.GetCustomAttributes());

    /// <summary><see langword="null"/> if the method is abstract or native.</summary>
    public IlBody? Body => _body ??= Definition is { RelativeVirtualAddress: not 0 and var address, ImplAttributes: var kind }
        && (kind & MethodImplAttributes.CodeTypeMask) == MethodImplAttributes.IL
        ? new IlBody(Type.Library.BodyAt(address), Signature.Inputs)
        : null;

    private MethodDefinition Definition => Type.Library.Reader.GetMethodDefinition(handle);

    public IlMember On(IlType owner, ImmutableArray<IlType> arguments = default) =>
        new(owner, Signature, arguments.IsDefault ? [] : arguments);

    private bool Is(MethodAttributes attribute) => (Definition.Attributes & attribute) != 0;
}
