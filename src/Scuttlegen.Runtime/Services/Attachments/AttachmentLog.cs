using Microsoft.Extensions.Logging;

namespace Scuttlegen.Attachments;

/// <summary>The log messages about attachments. Never change the id of a message.</summary>
internal static partial class AttachmentLog
{
    [LoggerMessage(1170, LogLevel.Warning, "The file {File} was not uploaded. The store tries again later: {Reason}")]
    public static partial void UploadRefused(this ILogger logger, Attachment file, string reason);

    [LoggerMessage(1171, LogLevel.Warning, "The file {File} cannot be uploaded from this device, and is given up: {Reason}")]
    public static partial void UploadGivenUp(this ILogger logger, Attachment file, string reason);

    [LoggerMessage(1172, LogLevel.Error, "The uploads of files have failed. The store tries again later.")]
    public static partial void UploadsFailed(this ILogger logger, Exception exception);

    [LoggerMessage(1173, LogLevel.Warning, "The record of a file cannot be read under the key '{Key}', and is left out: {Reason}")]
    public static partial void FileRecordDamaged(this ILogger logger, string key, string reason);

    [LoggerMessage(1174, LogLevel.Warning, "The copy of the file {File} on this device cannot be used, so the host's is read: {Reason}")]
    public static partial void FileNotCached(this ILogger logger, Attachment file, string reason);

    [LoggerMessage(1175, LogLevel.Debug, "The host did not say whether it still has the files of this device: {Reason}")]
    public static partial void UploadsNotChecked(this ILogger logger, string reason);
}
