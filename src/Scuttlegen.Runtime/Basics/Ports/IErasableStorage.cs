using System.ComponentModel;

namespace Scuttlegen.Storage;

/// <summary>A storage that can be deleted. An <see cref="IFeedStorage"/> must implement this for a device to forget its rooms.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IErasableStorage
{
    /// <summary>
    /// Deletes the log, its saved state and its values, if there are any. The storage must be closed. Any store can open it afterwards, and
    /// gets a new source.
    /// </summary>
    /// <exception cref="IOException">The storage is open, or cannot be deleted.</exception>
    ValueTask DeleteAsync(CancellationToken cancellationToken = default);

    /// <summary>Removes what deleted data has left in the files of an open storage. This may write them all again.</summary>
    /// <exception cref="IOException">The files cannot be written.</exception>
    ValueTask RemoveRemainsAsync(CancellationToken cancellationToken = default) => default;
}
