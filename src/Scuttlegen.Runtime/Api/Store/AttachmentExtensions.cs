namespace Scuttlegen.Attachments;

/// <summary>Gives stores their files. Before C# 14, write <c>AttachmentExtensions.get_Attachments(store)</c>.</summary>
/// <remarks>This is an extension, so that it never conflicts with the members of an application's store class.</remarks>
public static class AttachmentExtensions
{
    /// <param name="store">The store.</param>
    extension(IGossipStore store)
    {
        /// <summary>Adds files to this store, and reads the files that its state names.</summary>
        /// <exception cref="ArgumentException">The store is not a generated one.</exception>
        /// <exception cref="InvalidOperationException">The storage keeps no local values.</exception>
        public AttachmentStore Attachments => store is ISyncedStore synced
            ? synced.Attachments
            : throw new ArgumentException("Only generated stores have attachments.", nameof(store));
    }
}
