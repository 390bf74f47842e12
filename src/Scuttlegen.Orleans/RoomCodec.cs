using Scuttlegen.Hosting;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>Encodes states and actions for other instances, with the store's own codecs. Those instances may run another build.</summary>
internal sealed class RoomCodec<TState>
{
    private const int FirstBuffer = 16 << 10, LastBuffer = 1 << 26;

    private readonly ReplayTable<TState> _table;

    /// <exception cref="InvalidOperationException">The state cannot be encoded.</exception>
    public RoomCodec(ReplayTable<TState> table) => _table = table.HasStateCodec
        ? table
        : throw new InvalidOperationException(
            $"UseOrleans sends states between instances, but '{typeof(TState).Name}' cannot be encoded. Set StateVersion in [GossipStore], "
            + "and the compiler says why.");

    /// <exception cref="ArgumentException">The state has more than 64 MiB.</exception>
    public byte[] WriteState(TState state)
    {
        for (var size = FirstBuffer; ; size *= 4)
        {
            try
            {
                var writer = new CborWriter(GC.AllocateUninitializedArray<byte>(size)) { IsCompact = true };
                writer.WriteInt32(_table.StateVersion);
                _table.WriteState(state, ref writer);
                return writer.Written.ToArray();
            }
            catch (ArgumentException) when (size < LastBuffer)
            {
                // The buffer is too small. Nothing tells the size of a state in advance.
            }
        }
    }

    /// <exception cref="WireFormatException">The state has a later version.</exception>
    public TState ReadState(byte[] bytes)
    {
        var reader = new CborReader(bytes) { IsCompact = true };
        return _table.ReadSnapshot(reader.ReadInt32(), ref reader);
    }

    /// <exception cref="ArgumentException">The store does not replicate such actions.</exception>
    public (string Kind, byte[] Bytes) WriteAction(IGossipAction action)
    {
        var kind = _table.KindOf(action);
        if (kind < 0 || kind >= _table.Kinds.Length)
            throw new ArgumentException($"The store '{_table.StoreName}' has no action '{action.GetType().Name}'.", nameof(action));
        return (_table.Kinds[kind], new HostEncoder<TState>(_table).Encode(action).Payload);
    }

    /// <exception cref="IOException">This build lacks the action, or some of its members.</exception>
    public IGossipAction ReadAction(string name, byte[] bytes)
    {
        var kind = _table.Kinds.IndexOf(name);
        var reader = new CborReader(bytes);

        // Reading skips unknown members. This instance writes the update, so they would be lost for good.
        return kind >= 0 && _table.Read(kind, ref reader) is IGossipAction action && SizeOf(kind, action) >= bytes.Length
            ? action
            : throw new IOException($"The room's instance runs a build that cannot write this '{name}'. Try again after the upgrade.");
    }

    private int SizeOf(int kind, IGossipAction action)
    {
        var writer = new CborWriter(new byte[_table.GetMaxSize(kind, action)]);
        _table.Write(kind, action, ref writer);
        return writer.Length;
    }
}
