using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;
using Scuttlegen.Attachments;

namespace Scuttlegen.Blazor;

/// <summary>Makes thumbnails in the browser, so also offline and in an encrypted room.</summary>
public static class ThumbnailExtensions
{
    // Such a file loads about as fast as its thumbnail would.
    private const long SmallFileBytes = 128 * 1024;

    /// <summary>
    /// Adds a small copy of a picture as an attachment of its own. Put it into the action beside the picture, and pass it to
    /// <see cref="AttachmentView.Thumbnail"/>.
    /// </summary>
    /// <param name="attachments">The attachments of a store.</param>
    /// <param name="picture">A file from an <see cref="InputFile"/>.</param>
    /// <param name="maxPixels">The greatest width and height.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>
    /// The thumbnail; <see langword="null"/> if the file is no picture, has at most 128 KiB, would not shrink, or if the browser cannot
    /// read it. To find that out takes 30 seconds for a damaged JPEG, PNG, GIF or WebP, and 3 for other formats.
    /// </returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="maxPixels"/> is not positive.</exception>
    /// <exception cref="IOException">The device has no room for it.</exception>
    public static async Task<Attachment?> AddThumbnailAsync(
        this AttachmentStore attachments, IBrowserFile picture, int maxPixels = 640, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(attachments);
        ArgumentNullException.ThrowIfNull(picture);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(maxPixels);
        if (picture.Size <= SmallFileBytes || !picture.ContentType.StartsWith("image/", StringComparison.Ordinal)) return null;

        // Blazor never answers for an image that the browser cannot decode.
        var patience = TimeSpan.FromSeconds(picture.ContentType is "image/jpeg" or "image/png" or "image/gif" or "image/webp" ? 30 : 3);
        try
        {
            // Unlike JPEG, WebP keeps transparency. A browser that cannot write it writes PNG.
            var shrinking = picture.RequestImageFileAsync("image/webp", maxPixels, maxPixels).AsTask();
            var small = await shrinking.WaitAsync(patience, cancellationToken);
            if (small.Size == 0 || small.Size >= picture.Size) return null;
            await using var bytes = small.OpenReadStream(small.Size, cancellationToken);
            return await attachments.AddAsync(bytes, cancellationToken);
        }
        catch (Exception unread) when (unread is TimeoutException or JSException)
        {
            // The input may also have left the page. The picture itself can still be added, if its stream is open.
            return null;
        }
    }
}
