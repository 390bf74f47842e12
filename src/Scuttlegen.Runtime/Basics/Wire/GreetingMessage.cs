namespace Scuttlegen.Wire;

/// <summary>
/// Gives the receiver a token: a number that others cannot guess. The receiver must show the token, that is, send it back, when it asks the
/// sender for something. This proves that the receiver reads what is sent to its address. Without that proof, an attacker could make peers
/// send long answers to somebody else's address.
/// </summary>
/// <remarks>On the wire: <c>[token, shown or null, asks]</c>.</remarks>
/// <param name="Token">The token that the sender gives to the receiver.</param>
/// <param name="Shown">The token that the receiver gave to the sender; <see langword="null"/> if the sender has none.</param>
/// <param name="Asks">Whether the sender asks for a greeting in return, which shows <paramref name="Token"/>.</param>
internal readonly record struct GreetingMessage(ulong Token, ulong? Shown, bool Asks)
{
    private const int Fields = 3;

    public static GreetingMessage Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var greeting = new GreetingMessage(reader.ReadHash64(), reader.ReadToken(), reader.ReadBoolean());
        reader.SkipValues(unknownFields);
        return greeting;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.Small + (2 * FieldSize.UInt64) + FieldSize.Small]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Greeting);
        writer.WriteArrayHeader(Fields);
        writer.WriteHash64(Token);
        writer.WriteToken(Shown);
        writer.WriteBoolean(Asks);
        return writer.Written.ToArray();
    }
}
