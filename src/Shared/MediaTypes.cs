namespace Scuttlegen;

/// <summary>
/// Recognizes the files that a page may show: raster images, audio and video. What an uploader says about a file is never believed, and
/// nothing that can hold a script is recognized, such as HTML, SVG or PDF.
/// </summary>
internal static class MediaTypes
{
    /// <summary>The type of all other files. Browsers only save these.</summary>
    public const string Other = "application/octet-stream";

    private const int HeadBytes = 12;

    /// <summary>Reads the first bytes of a seekable stream, and goes back to its start.</summary>
    public static async Task<string> FindAsync(Stream file, CancellationToken cancellationToken)
    {
        var head = new byte[HeadBytes];
        await file.ReadAtLeastAsync(head, HeadBytes, throwOnEndOfStream: false, cancellationToken).ConfigureAwait(false);
        file.Position = 0;

        // Each character of this text is one byte of the file.
        var text = System.Text.Encoding.Latin1.GetString(head);
        return (text[..4], text[4..8], text[8..]) switch
        {
            (['\xFF', '\xD8', '\xFF', _], _, _) => "image/jpeg",
            ("\u0089PNG", "\r\n\u001A\n", _) => "image/png",
            ("GIF8", ['7' or '9', 'a', _, _], _) => "image/gif",
            ("RIFF", _, "WEBP") => "image/webp",
            ("RIFF", _, "WAVE") => "audio/wav",
            (_, "ftyp", "avif" or "avis") => "image/avif",
            (_, "ftyp", "heic" or "heix" or "mif1") => "image/heic",
            (_, "ftyp", "M4A ") => "audio/mp4",
            (_, "ftyp", "qt  ") => "video/quicktime",
            (_, "ftyp", "isom" or "iso2" or "iso5" or "iso6" or "mp41" or "mp42" or "avc1" or "M4V ") => "video/mp4",
            ("\u001AE\u00DF\u00A3", _, _) => "video/webm",
            ("OggS", _, _) => "audio/ogg",
            ("fLaC", _, _) => "audio/flac",
            (['I', 'D', '3', < '\x05'] or ['\xFF', '\xFB' or '\xF3' or '\xF2', _, _], _, _) => "audio/mpeg",
            _ => Other,
        };
    }
}
