using System.Buffers;
using System.Globalization;
using System.Net;
using System.Text;
using Amazon.S3;
using Amazon.S3.Model;
using Scuttlegen.Storage;

namespace Scuttlegen.S3;

/// <summary>Keeps each value in an object of an Amazon S3 bucket, or of a compatible server. Pass it to <c>UseAttachments</c>.</summary>
/// <remarks>
/// <para>
/// The client needs the permissions <c>s3:GetObject</c>, <c>s3:PutObject</c>, <c>s3:DeleteObject</c> and <c>s3:ListBucket</c>. In a
/// bucket with versions it also needs <c>s3:ListBucketVersions</c> and <c>s3:DeleteObjectVersion</c>, because deleting a value deletes
/// them. Retries and timeouts are the client's. If it has no timeout, a call fails after 100 seconds without an answer. The server must
/// show each write at once in reads and listings, and decides how durable it is.
/// </para>
/// <para>
/// An object's name is the prefix and the key. Characters that servers may treat specially are percent-encoded; the keys of attachments
/// have none. A server that maps names to paths may refuse a key with a long part between slashes, or <c>a/b</c> beside <c>a</c>.
/// </para>
/// </remarks>
public sealed class S3Storage : IKeyValueStorage
{
    // Servers take a name that ends with a slash for a folder, so this is appended to it. No encoded key contains it.
    private const string EndMark = "~";

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(100);

    private readonly IAmazonS3 _client;
    private readonly string _bucket, _prefix;

    /// <summary>Creates the storage. It sends no request yet.</summary>
    /// <param name="client">The client. The caller disposes it.</param>
    /// <param name="bucket">The name of a bucket that exists.</param>
    /// <param name="keyPrefix">Begins each object's name. It is empty, or a valid key that ends with a slash: <c>photos/</c>.</param>
    /// <exception cref="ArgumentException"><paramref name="bucket"/> is empty, or <paramref name="keyPrefix"/> is not valid.</exception>
    public S3Storage(IAmazonS3 client, string bucket, string keyPrefix = "")
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentException.ThrowIfNullOrWhiteSpace(bucket);
        if (keyPrefix is not "") IKeyValueStorage.CheckKey(keyPrefix);

        // Else one storage would list the objects of another whose prefix is longer.
        if (keyPrefix is [.., not '/']) throw new ArgumentException($"End the prefix with a slash: '{keyPrefix}/'.", nameof(keyPrefix));
        (_client, _bucket, _prefix) = (client, bucket, keyPrefix);
    }

    /// <summary>The clock of the deadlines.</summary>
    internal TimeProvider Time { get; init; } = TimeProvider.System;

    // By default, the client waits for 24 days.
    private TimeSpan? TimeoutOfClient => _client.Config?.Timeout is { TotalDays: > 0 and < 1 } limit ? limit : null;

    /// <inheritdoc/>
    public async ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        using var buffer = MemoryPool<byte>.Shared.Rent(IKeyValueStorage.MaxValueBytes);
        return await CopyValueAsync(key, buffer.Memory, cancellationToken).ConfigureAwait(false) is { } length
            ? buffer.Memory[..length].ToArray()
            : null;
    }

    /// <inheritdoc/>
    public async ValueTask<int?> CopyValueAsync(string key, Memory<byte> destination, CancellationToken cancellationToken = default)
    {
        var name = NameOf(key);
        try
        {
            using var response = await AskAsync(token => _client.GetObjectAsync(_bucket, name, token), cancellationToken)
                .ConfigureAwait(false);
            if (response.ContentLength is < 0 or > IKeyValueStorage.MaxValueBytes)
                throw new InvalidDataException("It has no length, or is longer than any value.");
            var length = (int)response.ContentLength;
            if (length > destination.Length) return length;

            // The client's timeout ends with the headers.
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            timeout.CancelAfter(TimeoutOfClient ?? DefaultTimeout);

            // Read to the end of the stream, where the SDK may compare a checksum.
            await response.ResponseStream.ReadExactlyAsync(destination[..length], timeout.Token).ConfigureAwait(false);
            return length + await response.ResponseStream.ReadAsync(new byte[1], timeout.Token).ConfigureAwait(false);
        }
        catch (AmazonS3Exception missing) when (missing.ErrorCode == "NoSuchKey")
        {
            // The status 404 alone could also mean that the bucket is missing.
            return null;
        }
        catch (Exception failure) when (IsFailure(failure, cancellationToken))
        {
            throw Failed("read", name, failure);
        }
    }

    /// <inheritdoc/>
    public async ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        var name = NameOf(key);
        IKeyValueStorage.CheckValue(value);
        cancellationToken.ThrowIfCancellationRequested();
        using var content = new ReadOnlyMemoryStream(value);
        var request = new PutObjectRequest
        {
            BucketName = _bucket,
            Key = name,
            InputStream = content,
            ContentType = "application/octet-stream",

            // Some servers lack signatures of chunks. A value is small enough to be signed as a whole.
            UseChunkEncoding = false,
        };
        await ChangeAsync("written", name, () => AskAsync(token => _client.PutObjectAsync(request, token))).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        var name = NameOf(key);
        cancellationToken.ThrowIfCancellationRequested();
        await ChangeAsync("deleted", name, () => DeleteAsync(name)).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);

        // SeaweedFS 4.18 leaves names out of later pages if the prefix does not end with a slash. So the rest is compared here.
        var encoded = Encode(prefix);
        var request = new ListObjectsV2Request { BucketName = _bucket, Prefix = _prefix + encoded[..(encoded.LastIndexOf('/') + 1)] };
        List<string> keys = [];
        try
        {
            do
            {
                var page = await AskAsync(token => _client.ListObjectsV2Async(request, token), cancellationToken).ConfigureAwait(false);
                keys.AddRange((page.S3Objects ?? []).Select(found => KeyOf(found.Key)).OfType<string>());
                request.ContinuationToken = page.NextContinuationToken;
            }
            while (!string.IsNullOrEmpty(request.ContinuationToken));
        }
        catch (Exception failure) when (IsFailure(failure, cancellationToken))
        {
            throw Failed("listed", request.Prefix, failure);
        }

        // Encoding changes the order, and not every server sorts.
        return [.. keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)];
    }

    // The client's exceptions have no common base. A timeout can arrive as a cancellation.
    private static bool IsFailure(Exception exception, CancellationToken cancellationToken) =>
        exception is not OperationCanceledException || !cancellationToken.IsCancellationRequested;

    /// <summary>Keeps letters, digits, hyphens, underscores, and slashes that end a part. A key's prefix encodes to a prefix.</summary>
    private static string Encode(string key)
    {
        var name = new StringBuilder(key.Length);
        foreach (var letter in key)
        {
            var endsPart = letter == '/' && name.Length > 0 && name[^1] != '/';
            if (endsPart || char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_') name.Append(letter);
            else name.Append(CultureInfo.InvariantCulture, $"%{(int)letter:X2}");
        }

        return name.ToString();
    }

    private string NameOf(string key)
    {
        IKeyValueStorage.CheckKey(key);
        var encoded = Encode(key);
        return _prefix + encoded + (encoded.EndsWith('/') ? EndMark : "");
    }

    /// <summary>Returns <see langword="null"/> for a name that no key has, such as that of a folder.</summary>
    private string? KeyOf(string name)
    {
        var key = Uri.UnescapeDataString(name[_prefix.Length..].Replace(EndMark, "", StringComparison.Ordinal));
        var isValid = key.Length is > 0 and <= IKeyValueStorage.MaxKeyLength && !key.AsSpan().ContainsAnyExceptInRange('!', '~');
        return isValid && NameOf(key) == name ? key : null;
    }

    private async Task<T> AskAsync<T>(Func<CancellationToken, Task<T>> ask, CancellationToken cancellationToken = default)
    {
        using var deadline = new CancellationTokenSource(TimeoutOfClient is null ? DefaultTimeout : Timeout.InfiniteTimeSpan, Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return await ask(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException silence) when (deadline.IsCancellationRequested)
        {
            throw new TimeoutException($"The server has not answered within {DefaultTimeout.TotalSeconds} seconds.", silence);
        }
    }

    private async Task DeleteAsync(string name)
    {
        // A plain deletion would hide a versioned object. If its versions then could not be deleted, no later attempt would list it.
        if (!await HasVersionAsync(name).ConfigureAwait(false))
        {
            var deleted = await AskAsync(token => _client.DeleteObjectAsync(_bucket, name, token)).ConfigureAwait(false);
            if (deleted.DeleteMarker is not "true") return;
        }

        var versions = await ListVersionsAsync(name).ConfigureAwait(false);
        foreach (var version in versions.OrderBy(static version => version.IsLatest == true))
            await AskAsync(token => _client.DeleteObjectAsync(_bucket, name, version.VersionId, token)).ConfigureAwait(false);
    }

    private async Task<bool> HasVersionAsync(string name)
    {
        try
        {
            var head = await AskAsync(token => _client.GetObjectMetadataAsync(_bucket, name, token)).ConfigureAwait(false);
            return head.VersionId is not (null or "" or "null");
        }
        catch (AmazonS3Exception missing) when (missing.StatusCode == HttpStatusCode.NotFound)
        {
            return false;
        }
    }

    private async Task<List<S3ObjectVersion>> ListVersionsAsync(string name)
    {
        var request = new ListVersionsRequest { BucketName = _bucket, Prefix = name };
        List<S3ObjectVersion> versions = [];
        while (true)
        {
            var page = await AskAsync(token => _client.ListVersionsAsync(request, token)).ConfigureAwait(false);
            versions.AddRange(page.Versions?.Where(version => version.Key == name) ?? []);
            if (page.IsTruncated != true) return versions;
            (request.KeyMarker, request.VersionIdMarker) = (page.NextKeyMarker, page.NextVersionIdMarker);
        }
    }

    // The caller cannot cancel a change: the server could still make it after the caller has made a later one.
    private async Task ChangeAsync(string verb, string name, Func<Task> change)
    {
        try
        {
            await change().ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            throw Failed(verb, name, failure);
        }
    }

    private IOException Failed(string verb, string name, Exception failure) =>
        new($"'{name}' in the bucket '{_bucket}' cannot be {verb}: {failure.Message}", failure);
}
