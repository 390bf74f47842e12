using System.Text;
using Scuttlegen.Storage;

namespace Scuttlegen.AspNetCore;

/// <summary>Binds a user's store to the first issuer of its id. Another issuer may give the same id to another person.</summary>
internal sealed class IssuerRecord
{
    private const string Key = "user/issuer";

    private readonly Lock _gate = new();
    private IKeyValueStorage? _storage;
    private Task<string>? _first;

    /// <summary>Lets the record lie in the storage that these options create. Without one, it lasts while the store is open.</summary>
    public StoreOptions KeepIn(StoreOptions options) => options.HasNoStorage ? options : options with
    {
        StorageFactory = given =>
        {
            var storage = options.StorageFactory(given);
            _storage = storage;
            return storage;
        },
    };

    /// <summary>Call this once the store is open.</summary>
    /// <exception cref="UnauthorizedAccessException">The store belongs to a user of another issuer.</exception>
    public async Task RequireAsync(string issuer, CancellationToken cancellationToken)
    {
        Task<string> reading;
        lock (_gate) reading = _first = _first is { IsFaulted: false } ? _first : ReadOrWriteAsync(issuer);
        var first = await reading.WaitAsync(cancellationToken).ConfigureAwait(false);
        if (first == issuer) return;
        throw new UnauthorizedAccessException(
            $"The store of this id belongs to a user of the issuer '{first}', and this user is of '{issuer}'. "
            + $"Set {nameof(UserStoreOptions)}.{nameof(UserStoreOptions.FindUserId)} to a function that tells the users of both apart.");
    }

    private async Task<string> ReadOrWriteAsync(string issuer)
    {
        if (_storage is null) return issuer;
        if (await _storage.ReadValueAsync(Key).ConfigureAwait(false) is { } stored) return Encoding.UTF8.GetString(stored);
        await _storage.WriteValueAsync(Key, Encoding.UTF8.GetBytes(issuer)).ConfigureAwait(false);
        return issuer;
    }
}
