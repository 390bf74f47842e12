using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Attachments;

/// <summary>Finds the files that a store still needs, by scanning canonical bytes. Walking typed values would miss custom codecs.</summary>
internal static class NamedFiles
{
    public static HashSet<Attachment> InState<TState>(ReplayTable<TState> table, TState state)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        var found = new HashSet<Attachment>();
        table.WriteState(state, ref writer);
        Attachment.FindAll(writer.Written, found);
        return found;
    }

    /// <summary>
    /// With an authority, the files that the confirmed state names. Without one, a late update can undo a removal, so these are the files
    /// that the snapshot or any stored update names.
    /// </summary>
    /// <returns>The files; <see langword="null"/> if this peer cannot read everything.</returns>
    public static async Task<HashSet<Attachment>?> FindAsync<TState>(StoreDriver<TState> driver, CancellationToken cancellationToken)
    {
        var (table, found) = (driver.Table, new HashSet<Attachment>());
        var (encryption, history, hasCut, gaps) = driver.Access.Read(static replica => (
            replica.Context.Encryption.ForAnotherThread(),
            replica.GetHistory(),
            replica.Cut is not null,
            replica.Completeness.FindGaps(ignored: StateGaps.Halted)));

        // A halt does not hinder the scan of the log. If the state is needed, the export refuses it.
        if (gaps != StateGaps.None) return null;
        if (table.HasAuthority || hasCut)
        {
            try
            {
                // An export refuses a state that lacks anything.
                Attachment.FindAll((await driver.ExportStateAsync(false, cancellationToken).ConfigureAwait(false)).Bytes.Span, found);
            }
            catch (CutRefusedException)
            {
                return null;
            }
        }

        if (table.HasAuthority) return found;
        if (hasCut) found.UnionWith(InState(table, history.InitialState));
        var isReadable = true;
        await driver.VisitLogAsync(stored => isReadable &= Scan(stored), cancellationToken).ConfigureAwait(false);
        return isReadable ? found : null;

        bool Scan(StoredBatch stored)
        {
            var opened = encryption.Open(stored.Source, Batch.ReadStored(stored.Header.Span, stored.Body.Span, signature: default));
            for (var updates = opened.Updates; opened.IsOpen && updates.MoveNext();) Attachment.FindAll(updates.Payload, found);
            return opened.Result != BodyStatus.Locked;
        }
    }
}
