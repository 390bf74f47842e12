namespace Scuttlegen.Values;

/// <summary>The sort of a value. <c>Plain</c> is an id, a time, bytes and the like. The forms from <c>Record</c> on have parts.</summary>
internal enum ValueForm { Null, Boolean, Number, Text, Plain, Record, List, Set, Map }

/// <summary>A member, item or entry of a value.</summary>
/// <param name="Key">Its name in a path. It is the same in states before and after, as long as the part is there.</param>
/// <param name="Value">The part.</param>
/// <param name="Name">Its name for people, if that is not its key.</param>
/// <param name="MapKey">The key of an entry as a value, which is printed instead of a name.</param>
internal readonly record struct Part(string Key, Value Value, string? Name = null, Value? MapKey = null);

/// <summary>A state, an action, or a part of one, as a tree that is read on demand from bytes, JSON or objects.</summary>
internal abstract class Value
{
    public abstract ValueForm Form { get; }

    /// <summary>The name of its type for people, such as <c>Card</c>; empty if the form says enough.</summary>
    public virtual string Type => "";

    /// <summary>Whether the value is a case of a union. Then its members alone do not tell what it is.</summary>
    public bool IsCase { get; protected set; }

    /// <summary>What a value without parts shows.</summary>
    public virtual string Text => "";

    public virtual IEnumerable<Part> Parts => [];

    public bool HasParts => Form >= ValueForm.Record;

    /// <summary>Whether it holds more than its parts show, as a CRDT does. Then it may change although no part does.</summary>
    public virtual bool HidesData => false;

    /// <summary>Whether items are compared by position even if their number has changed. If not, they count as removed and added.</summary>
    public virtual bool AlwaysPairsItems => true;

    /// <summary>Whether both values are the same. May be <see langword="false"/> if only their parts can tell.</summary>
    public abstract bool IsSameAs(Value other);

    /// <summary>The parts to compare, of an earlier value and of this one; <see langword="null"/> if the two differ as a whole.</summary>
    public virtual (IEnumerable<Part> Before, IEnumerable<Part> After)? Align(Value before) =>
        HasParts && before.Form == Form && before.Type == Type ? (before.Parts, Parts) : null;

    /// <summary>The last part of a type's full name. Type arguments may hold dots of their own.</summary>
    public static string ShortName(string type) => type[(type.Split('<')[0].LastIndexOf('.') + 1)..];
}
