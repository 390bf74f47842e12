using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Attachments;

/// <summary>What uploads have to know of their store. Do not call it with a lock.</summary>
internal interface IAttachmentOwner
{
    StoreSync Sync { get; }

    /// <summary>Finds the files that updates name.</summary>
    HashSet<Attachment> FindIn(IEnumerable<Update> updates);

    /// <summary>Scans the state, and returns a function that says whether it may name a file.</summary>
    Predicate<Attachment> FindNamed();

    /// <summary>Lets the sync status notify its subscribers.</summary>
    void NoteStatusChanged();
}

/// <inheritdoc/>
internal sealed class AttachmentOwner<TState>(StoreDriver<TState> driver, StoreSync<TState> sync) : IAttachmentOwner
{
    public StoreSync Sync => sync.Activate();

    public HashSet<Attachment> FindIn(IEnumerable<Update> updates)
    {
        var (codec, found) = (new UpdateCodec<TState>(driver.Table), new HashSet<Attachment>());
        foreach (var update in updates) Attachment.FindAll(codec.Encode(update), found);
        return found;
    }

    public Predicate<Attachment> FindNamed() =>
        driver.Table.HasStateCodec ? NamedFiles.InState(driver.Table, driver.State).Contains : static _ => true;

    public void NoteStatusChanged() => sync.NoteChange();
}
