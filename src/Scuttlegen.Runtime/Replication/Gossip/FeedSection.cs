namespace Scuttlegen.Wire;

/// <summary>
/// Consecutive batches of a feed, to be sent as a <see cref="BatchSection"/>. Their bytes are copied from the feed only when they are
/// written.
/// </summary>
/// <param name="Feed">The feed.</param>
/// <param name="First">The index of the first batch.</param>
/// <param name="Count">The number of batches.</param>
internal readonly record struct FeedSection(Feed Feed, int First, int Count)
{
    /// <summary>An upper bound for the size of the encoded section, in bytes.</summary>
    public int Size
    {
        get
        {
            var size = BatchSection.MaxHeadBytes;
            for (var i = First; i < First + Count; i++) size += BatchSection.SizeOf(Feed.LengthOf(i), Feed.SignatureOf(i).Length);
            return size;
        }
    }

    public void Write(ref CborWriter writer)
    {
        BatchSection.WriteHead(ref writer, Feed.Source, Feed.HashBefore(First).Prefix, Count);
        for (var i = First; i < First + Count; i++)
        {
            var (header, body) = Feed.BytesOf(i);
            BatchSection.WriteBatch(ref writer, header, body, Feed.SignatureOf(i).Span);
        }
    }
}
