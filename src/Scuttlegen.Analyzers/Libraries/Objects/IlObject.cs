using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

internal enum ObjectKind
{
    /// <summary>An argument of the source's call.</summary>
    Input,

    /// <summary>The value that a field of the caller's object had when the call began.</summary>
    Held,

    /// <summary>Any object inside the caller's object. It ends paths that grow too long.</summary>
    Inside,

    /// <summary>The result of one of the caller's delegates.</summary>
    Returned,

    /// <summary>The caller's variable or object that holds an argument which is passed by reference.</summary>
    Place,

    /// <summary>An object that the call creates, or the variables of a running method.</summary>
    Created,

    /// <summary>The address of a field, an element or a variable.</summary>
    Address,
}

/// <summary>An abstract object of one call into a library. It holds only names, so it can be kept between compilations.</summary>
internal sealed class IlObject(int id, ObjectKind kind, IlObject? parent, object key)
{
    public ObjectKind Kind { get; } = kind;

    /// <summary>The object that holds this one, or the method run that has created it.</summary>
    public IlObject? Parent { get; } = parent;

    /// <summary>An <see cref="IlField"/>, the number of an argument or a variable, the method of a delegate, or a label.</summary>
    public object Key { get; } = key;

    public int Id { get; } = id;

    public int Depth { get; } = 1 + (parent?.Depth ?? 0);

    /// <summary>The class of a created object. Of other objects, the declared type.</summary>
    public IlType Type { get; init; } = IlType.Unknown;

    public bool IsCallers => Kind < ObjectKind.Created;

    /// <summary>Whether it stands for one object or place, so that a write replaces the earlier value.</summary>
    public bool IsSingle =>
        Kind == ObjectKind.Created || (Kind != ObjectKind.Inside && !Key.Equals(IlField.Elements) && Parent?.IsSingle != false);

    /// <summary>The id gives hashed collections the same order in every process.</summary>
    public override int GetHashCode() => Id;
}

/// <summary>A field, whatever the type arguments of its class are.</summary>
internal sealed record IlField(IlType Owner, string Name)
{
    public static readonly IlField Elements = new(IlType.Unknown, "elements");

    /// <summary>Leads from a shallow copy to its original, which supplies the fields that were not set again.</summary>
    public static readonly IlField Original = new(IlType.Unknown, "original");

    public static IlField Of(IlType owner, string name) => new(IlType.Named(owner.Assembly, owner.Name), name);

    /// <summary>The name in the source: that of the property, for the field of an automatic property.</summary>
    public string SourceName => Name.TrimStart('<').Split('>')[0];
}
