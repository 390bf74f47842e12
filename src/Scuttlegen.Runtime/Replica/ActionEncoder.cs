using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Encodes dispatched actions.</summary>
/// <param name="table">The store's codecs.</param>
internal sealed class ActionEncoder<TState>(ReplayTable<TState> table)
{
    // The buffer may grow beyond this size for a large action. The next small action replaces it with a smaller one.
    private const int MaxIdleScratchBytes = 64 * 1024;

    private byte[] _scratch = new byte[256];

    /// <summary>Encodes several actions as one payload.</summary>
    /// <param name="group">The actions.</param>
    /// <param name="sign">Signs one of the actions, if its kind has a signer. Returns the action to encode.</param>
    /// <exception cref="ActionRefusedException">An action has no canonical form, or they are too large together.</exception>
    public byte[] Encode(ActionGroup group, Func<GroupPart, IGossipAction> sign) =>
        GroupCodec.Write(group, part => Encode(part.Kind, sign(part)));

    /// <summary>Encodes an action.</summary>
    /// <returns>The action's canonical bytes. They are valid until the next call.</returns>
    /// <exception cref="ActionRefusedException">The action has no canonical form, or is too large.</exception>
    public ReadOnlySpan<byte> Encode(int kind, object action)
    {
        CborWriter writer;
        try
        {
            var bound = table.GetMaxSize(kind, action);
            if (bound > _scratch.Length || (_scratch.Length > MaxIdleScratchBytes && bound <= MaxIdleScratchBytes))
                _scratch = new byte[Math.Max(bound, Math.Min(2 * _scratch.Length, MaxIdleScratchBytes))];
            writer = new CborWriter(_scratch);
            table.Write(kind, action, ref writer);
        }
        catch (Exception exception)
        {
            // Refuse the action whatever the exception is, even if a deeply nested action has used up the stack. The action is not in the
            // log yet, so no peer's state depends on it.
            throw CannotEncode(table.Kinds[kind], exception);
        }

        return writer.Length <= WireLimits.MaxPayloadBytes ? writer.Written : throw TooLarge(table.Kinds[kind], writer.Length);
    }

    private static ActionRefusedException CannotEncode(string kind, Exception exception) =>
        new(kind, $"The action '{kind}' cannot be encoded: {exception.Message}", exception);

    private static ActionRefusedException TooLarge(string kind, int bytes) => new(
        kind,
        $"The action '{kind}' has {bytes} bytes, but an update holds at most {WireLimits.MaxPayloadBytes}. "
            + "Split it, or add large content as an attachment.");
}
