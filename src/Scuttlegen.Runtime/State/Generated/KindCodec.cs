using System.ComponentModel;
using System.Runtime.CompilerServices;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <summary>
/// The codec of one kind of actions, for callers that hold actions as objects. A generated <see cref="ReplayTable{TState}"/> has one for
/// each kind. Only generated code uses this class.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class KindCodec
{
    private KindCodec()
    {
    }

    /// <inheritdoc cref="IGossipAction{TSelf}.RecordedLayout"/>
    public virtual string? RecordedLayout => null;

    /// <summary>Returns the codec of the actions of type <typeparamref name="TAction"/>.</summary>
    public static KindCodec Of<TAction>()
        where TAction : IGossipAction<TAction> => new Typed<TAction>();

    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for an action of this kind.</summary>
    public abstract int GetMaxSize(object action);

    /// <summary>Writes the canonical bytes of an action of this kind.</summary>
    public abstract void Write(ref CborWriter writer, object action);

    /// <summary>Reads an action of this kind from its canonical bytes.</summary>
    public abstract object Read(ref CborReader reader);

    private sealed class Typed<TAction> : KindCodec
        where TAction : IGossipAction<TAction>
    {
        public override string? RecordedLayout => TAction.RecordedLayout;

        public override int GetMaxSize(object action) => TAction.GetMaxSize(Cast(action));

        public override void Write(ref CborWriter writer, object action) => TAction.Write(ref writer, Cast(action));

        public override object Read(ref CborReader reader) => TAction.Read(ref reader);

        // The runtime has chosen the kind by the type of the action, so a class needs no second check.
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        private static TAction Cast(object action) =>
            typeof(TAction).IsValueType ? (TAction)action : Unsafe.As<object, TAction>(ref action);
    }
}
