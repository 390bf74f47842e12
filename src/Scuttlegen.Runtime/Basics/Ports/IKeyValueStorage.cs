using System.Runtime.CompilerServices;

namespace Scuttlegen.Storage;

/// <summary>
/// A key-value store for small, durable values that are not replicated. Each <see cref="IFeedStorage"/> is one. It keeps the values
/// where a backup of the feeds includes them, and a cut leaves them as they are.
/// </summary>
/// <remarks>
/// <para>
/// A key has 1 to <see cref="MaxKeyLength"/> characters from <c>!</c> to <c>~</c>: printable ASCII without the space. Keys are compared
/// ordinally, so case matters. No character has a special meaning, not even <c>/</c>, <c>%</c> or <c>_</c>. To put other text into a key,
/// hash it or use <see cref="Uri.EscapeDataString(string)"/>.
/// </para>
/// <para>
/// Each call is atomic, but there are no transactions. Split a value that is too long, and write the key that names the parts last. Several
/// threads may call these methods at the same time, also while another call of the storage runs. The storage must be open.
/// </para>
/// </remarks>
public interface IKeyValueStorage
{
    /// <summary>The length of the longest key, in characters.</summary>
    const int MaxKeyLength = 256;

    /// <summary>The length of the longest value, in bytes: 1 MiB.</summary>
    const int MaxValueBytes = 1024 * 1024;

    /// <summary>Reads the value that was written last.</summary>
    /// <param name="key">The key.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>A copy of the value, which may be empty; <see langword="null"/> if the key has no value.</returns>
    /// <exception cref="ArgumentException"><paramref name="key"/> is not a valid key.</exception>
    /// <exception cref="IOException">The value is damaged, or cannot be read.</exception>
    ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reads a value into the caller's memory. Attachments are read in this way. The default calls <see cref="ReadValueAsync"/>, so each
    /// value becomes garbage. Implement it if the storage can avoid that.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="destination">Gets the value if that fits. Do not use it after the call has completed.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The length of the value, even if it does not fit; <see langword="null"/> if the key has no value.</returns>
    /// <inheritdoc cref="ReadValueAsync" path="/exception"/>
    async ValueTask<int?> CopyValueAsync(string key, Memory<byte> destination, CancellationToken cancellationToken = default)
    {
        var value = await ReadValueAsync(key, cancellationToken).ConfigureAwait(false);
        _ = value.AsSpan().TryCopyTo(destination.Span);
        return value?.Length;
    }

    /// <summary>Writes a value in place of the key's previous one. It is durable when the call completes.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value. The caller may use its memory again when the call completes.</param>
    /// <param name="cancellationToken">Cancels the call, unless writing has begun.</param>
    /// <exception cref="ArgumentException"><paramref name="key"/> is not a valid key, or <paramref name="value"/> is too long.</exception>
    /// <exception cref="IOException">The value could not be made durable. The key has either its previous value or the new one.</exception>
    ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default);

    /// <summary>Deletes a key's value, if it has one. That is durable when the call completes.</summary>
    /// <param name="key">The key.</param>
    /// <param name="cancellationToken">Cancels the call, unless deleting has begun.</param>
    /// <exception cref="ArgumentException"><paramref name="key"/> is not a valid key.</exception>
    /// <exception cref="IOException">The deletion could not be made durable.</exception>
    ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default);

    /// <summary>Lists the keys that have a value and begin with a prefix.</summary>
    /// <param name="prefix">A valid key, or the empty string for all keys.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The keys in ordinal order. Later calls do not change the list, so a key may have no value when it is read.</returns>
    /// <exception cref="ArgumentException"><paramref name="prefix"/> is neither empty nor a valid key.</exception>
    /// <exception cref="IOException">The keys cannot be read.</exception>
    ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default);

    /// <summary>Checks a key, or a prefix that is not empty. For implementations.</summary>
    /// <param name="key">The key.</param>
    /// <param name="paramName">The name of the caller's parameter.</param>
    /// <exception cref="ArgumentException"><paramref name="key"/> is not a valid key.</exception>
    static void CheckKey(string key, [CallerArgumentExpression(nameof(key))] string? paramName = null)
    {
        ArgumentNullException.ThrowIfNull(key, paramName);
        if (key.Length is 0 or > MaxKeyLength)
            throw new ArgumentException($"A key has 1 to {MaxKeyLength} characters, but this one has {key.Length}.", paramName);
        if (key.AsSpan().IndexOfAnyExceptInRange('!', '~') is >= 0 and var index)
        {
            throw new ArgumentException(
                $"A key consists of printable ASCII characters without the space, but this one has U+{(int)key[index]:X4} at index "
                + $"{index}. Hash such text, or escape it with Uri.EscapeDataString.",
                paramName);
        }
    }

    /// <summary>Checks the length of a value. For implementations.</summary>
    /// <param name="value">The value.</param>
    /// <exception cref="ArgumentException"><paramref name="value"/> is longer than <see cref="MaxValueBytes"/>.</exception>
    static void CheckValue(ReadOnlyMemory<byte> value)
    {
        if (value.Length > MaxValueBytes)
        {
            throw new ArgumentException(
                $"A value has at most {MaxValueBytes} bytes, but this one has {value.Length}. Split it among several keys.", nameof(value));
        }
    }
}
