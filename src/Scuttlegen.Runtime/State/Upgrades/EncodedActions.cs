using Scuttlegen.Wire;

namespace Scuttlegen.Upgrades;

/// <summary>
/// Enumerates the actions of an update without decoding them: its only action, or those of its group (<see cref="GroupCodec"/>). A
/// malformed group ends at its first fault, which <see cref="UpdateDecoder{TState}"/> reports.
/// </summary>
/// <param name="kind">The kind of the update.</param>
/// <param name="payload">The payload of the update.</param>
internal ref struct EncodedActions(string kind, ReadOnlySpan<byte> payload)
{
    private readonly bool _isGroup = kind == ActionGroup.Kind;
    private CborReader _group = new(payload);

    // How many actions follow the current one; -1 before the first.
    private int _remaining = -1;

    /// <summary>The kind of the current action.</summary>
    public string Kind { get; private set; } = kind;

    /// <summary>The bytes of the current action.</summary>
    public ReadOnlySpan<byte> Payload { get; private set; } = payload;

    public bool MoveNext()
    {
        try
        {
            if (_remaining < 0) _remaining = _isGroup ? _group.ReadArrayHeader() : 1;
            if (_remaining == 0) return false;
            _remaining--;
            if (!_isGroup) return true;
            _group.ReadArrayHeader(GroupCodec.PartItems);
            Kind = _group.ReadString();
            Payload = _group.ReadBytes();
            return true;
        }
        catch (WireFormatException)
        {
            return false;
        }
    }
}
