using System.Globalization;
using Scuttlegen.Attachments;

namespace Scuttlegen.Tool.Files;

/// <summary>One attachment in the folder of a host, and what is known about its pieces.</summary>
internal sealed class StoredFile(string room, Attachment reference, string folder)
{
    private readonly FileLayout _layout = new(reference.Length, reference.IsEncrypted);
    private readonly SortedSet<int> _present = [], _damaged = [];

    public string Room => room;

    public Attachment Reference => reference;

    /// <summary>How many pieces the whole file has.</summary>
    public int Count => _layout.PieceCount;

    public int MissingPieces => Count - _present.Count;

    public IReadOnlyCollection<int> DamagedPieces => _damaged;

    public string State => _damaged.Count > 0 ? "damaged" : MissingPieces > 0 ? "incomplete" : "complete";

    /// <summary>Notes a piece that the folder has. It is damaged if its size is wrong.</summary>
    public void Add(int piece, long size)
    {
        _present.Add(piece);
        if (size != _layout.SizeOf(piece)) _damaged.Add(piece);
    }

    /// <summary>Compares each piece with its hashes. If those are missing or damaged, the file is already reported for that.</summary>
    public async Task VerifyAsync(CancellationToken cancellationToken)
    {
        var pieces = new Pieces(this);
        foreach (var piece in _present.Except(_damaged).ToList())
        {
            try
            {
                await pieces.ReadAsync(piece, use: null, cancellationToken).ConfigureAwait(false);
            }
            catch (AttachmentUnavailableException) when (_damaged.Count > 0 || MissingPieces > 0)
            {
                // The cause is noted. The other pieces may be damaged too.
            }
        }
    }

    private async Task<bool> TryReadAsync(int piece, Memory<byte> destination, CancellationToken cancellationToken)
    {
        if (!_present.Contains(piece) || _damaged.Contains(piece)) return false;
        try
        {
            // The host must be able to replace and delete the piece meanwhile.
            var path = Path.Combine(folder, piece.ToString(CultureInfo.InvariantCulture));
            using var stream = File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            await stream.ReadExactlyAsync(destination, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (IOException deleted) when (deleted is FileNotFoundException or DirectoryNotFoundException)
        {
            _present.Remove(piece);
            return false;
        }
    }

    // It holds hashes, so it lives only while its file is verified.
    private sealed class Pieces(StoredFile file) : AttachmentPieces(file.Reference)
    {
        protected internal override async Task FillAsync(int piece, Memory<byte> destination, CancellationToken cancellationToken)
        {
            if (await file.TryReadAsync(piece, destination, cancellationToken).ConfigureAwait(false))
            {
                if (await IsGenuineAsync(piece, destination, cancellationToken).ConfigureAwait(false)) return;
                file._damaged.Add(piece);
            }

            throw new AttachmentUnavailableException(AttachmentUnavailableReason.Damaged, $"Piece {piece} is missing or damaged.");
        }
    }
}
