namespace Scuttlegen.Rooms;

/// <summary>The content of <see cref="RoomMessageType.Deleted"/>. It is signed, so that a restored host can believe its devices.</summary>
internal static class DeletionProof
{
    public static byte[] Create<TState>(HostParts<TState> host, string room, byte[] nonce) => [.. nonce, .. host.Sign(ToSign(room, nonce))];

    /// <returns>The nonce; <see langword="null"/> if this host has not signed the message.</returns>
    public static byte[]? Verify<TState>(HostParts<TState> host, RoomMessage message)
    {
        if (message.Content.Span is not { Length: > Genesis.NonceSize } content) return null;
        var nonce = content[..Genesis.NonceSize].ToArray();
        return host.Verify(host.Key, ToSign(message.Room, nonce), content[Genesis.NonceSize..]) ? nonce : null;
    }

    private static byte[] ToSign(string room, byte[] nonce) => RoomMessage.ToSign(nonce, room, "scuttlegen deleted 1");
}
