using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// An action of any store. The generator adds this interface to every type marked <see cref="GossipActionAttribute"/>. With it, a store can
/// dispatch actions of several types as one update, and an action whose type is known only at run time.
/// </summary>
[SuppressMessage("Design", "CA1040", Justification = "Dispatch takes only actions, and has to tell them from other objects.")]
public interface IGossipAction;

/// <summary>
/// The codec of an action type. The generator implements it for every type marked <see cref="GossipActionAttribute"/>. An action is encoded
/// as one CBOR array of its members in declared order (RFC 8949 §4.2.1, core deterministic encoding).
/// </summary>
/// <typeparam name="TSelf">The action type itself.</typeparam>
[EditorBrowsable(EditorBrowsableState.Advanced)]
public interface IGossipAction<TSelf> : IGossipAction
    where TSelf : IGossipAction<TSelf>
{
    /// <summary>The action's stable name on the wire.</summary>
    static abstract string Kind { get; }

    /// <summary>
    /// The members and their types, which a storage records so that a later build cannot misread it. <see langword="null"/> if a shipped
    /// wire contract covers the kind.
    /// </summary>
    static virtual string? RecordedLayout => null;

    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for <paramref name="action"/>.</summary>
    static abstract int GetMaxSize(TSelf action);

    /// <summary>Writes the action's canonical bytes.</summary>
    /// <exception cref="WireFormatException">A string of the action has no UTF-8 form, because it contains a lone surrogate.</exception>
    static abstract void Write(ref CborWriter writer, TSelf action);

    /// <summary>Reads an action from its canonical bytes.</summary>
    /// <exception cref="WireFormatException">The bytes are not the canonical form of any value of this type.</exception>
    static abstract TSelf Read(ref CborReader reader);
}
