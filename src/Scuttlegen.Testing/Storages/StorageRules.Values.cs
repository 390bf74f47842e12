using Scuttlegen.Storage;
using static Scuttlegen.Testing.StorageSamples;

namespace Scuttlegen.Testing;

/// <content>The rules of <see cref="IKeyValueStorage"/>.</content>
public static partial class StorageRules
{
    // File systems, SQL's patterns and collations, URLs and conversions to numbers each confuse some of these.
    private static readonly string[] TrickyKeys =
    [
        "a", "A", "a/", "a/b", "a//b", "a\\b", "a%2Fb", "a%", "a_b", "a*", "a?", "a[b]", "a.", "a~", "a~~", "B", "..", "../a", "1", "01",
        "10", "9", "nul", "'\"", new('k', IKeyValueStorage.MaxKeyLength), new('k', IKeyValueStorage.MaxKeyLength - 1),
        string.Concat(Enumerable.Range('!', '~' - '!' + 1).Select(static code => (char)code)),
    ];

    private static async Task CheckValuesAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        await ExpectValueAsync(trial, "missing", null).ConfigureAwait(false);
        await trial.Storage.DeleteValueAsync("missing").ConfigureAwait(false);
        var longest = Bytes(IKeyValueStorage.MaxValueBytes, 1);
        (string Key, byte[] Value)[] writes =
            [("longest", longest), ("empty", []), ("shortened", Bytes(9000, 2)), ("shortened", Bytes(3, 3)), ("deleted", Bytes(3, 4))];
        foreach (var (key, value) in writes) await trial.Storage.WriteValueAsync(key, value).ConfigureAwait(false);
        await trial.Storage.DeleteValueAsync("deleted").ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(async () =>
        {
            await ExpectValueAsync(trial, "longest", longest).ConfigureAwait(false);
            await ExpectValueAsync(trial, "empty", []).ConfigureAwait(false);
            await ExpectValueAsync(trial, "shortened", Bytes(3, 3)).ConfigureAwait(false);
            await ExpectValueAsync(trial, "deleted", null).ConfigureAwait(false);
        }).ConfigureAwait(false);

        var other = trial.Create(StorageTrial.NewName());
        await trial.OpenAsync(other, StorageTrial.Store).ConfigureAwait(false);
        var foreign = await other.ReadValueAsync("empty").ConfigureAwait(false);
        trial.Expect(foreign is null, "a new storage has a value of another one.");
    }

    private static async Task CheckKeysAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        await WriteTrickyKeysAsync(trial).ConfigureAwait(false);
        string[] deleted = ["A", "a/", "a%", "a*", "a_b"];
        foreach (var key in deleted) await trial.Storage.DeleteValueAsync(key).ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(async () =>
        {
            foreach (var (index, key) in TrickyKeys.Index())
                await ExpectValueAsync(trial, key, deleted.Contains(key) ? null : Bytes(4, index)).ConfigureAwait(false);
        }).ConfigureAwait(false);
    }

    private static async Task CheckListingAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var before = await trial.Storage.ListKeysAsync("").ConfigureAwait(false);
        await WriteTrickyKeysAsync(trial).ConfigureAwait(false);
        trial.ExpectSame("the list of keys that a new storage had returned", [], before);
        await trial.Storage.WriteValueAsync("a", Array.Empty<byte>()).ConfigureAwait(false);
        await trial.Storage.DeleteValueAsync("a.").ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(async () =>
        {
            foreach (var prefix in (string[])["", "a_", "a\\", "a[", "%", "_", "*", "b", "~", .. TrickyKeys])
            {
                trial.ExpectSame(
                    $"the keys with the prefix '{prefix}'",
                    TrickyKeys.Where(key => key != "a." && key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal),
                    await trial.Storage.ListKeysAsync(prefix).ConfigureAwait(false));
            }
        }).ConfigureAwait(false);
    }

    private static async Task CheckLimitsAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var values = trial.Storage;
        (string What, string Key)[] invalid =
        [
            ("an empty key", ""), ("null", null!), ("a key that is too long", new('k', IKeyValueStorage.MaxKeyLength + 1)),
            ("a key with a space", "a b"), ("a key with U+0000", "a\0"), ("a key with U+007F", "a\u007f"), ("a key with U+00E9", "\u00e9"),
        ];
        foreach (var (what, key) in invalid)
        {
            await ExpectRefusalAsync($"WriteValueAsync accepts {what}", () => values.WriteValueAsync(key, Bytes(1, 0)).AsTask())
                .ConfigureAwait(false);
            await ExpectRefusalAsync($"ReadValueAsync accepts {what}", () => values.ReadValueAsync(key).AsTask()).ConfigureAwait(false);
            await ExpectRefusalAsync($"DeleteValueAsync accepts {what}", () => values.DeleteValueAsync(key).AsTask()).ConfigureAwait(false);
            if (key == "") continue;
            await ExpectRefusalAsync($"ListKeysAsync accepts {what}", () => values.ListKeysAsync(key).AsTask()).ConfigureAwait(false);
        }

        await values.WriteValueAsync("kept", Bytes(3, 1)).ConfigureAwait(false);
        var tooLong = new byte[IKeyValueStorage.MaxValueBytes + 1];
        await ExpectRefusalAsync("WriteValueAsync accepts a value that is too long", () => values.WriteValueAsync("kept", tooLong).AsTask())
            .ConfigureAwait(false);
        await ExpectValueAsync(trial, "kept", Bytes(3, 1)).ConfigureAwait(false);

        async Task ExpectRefusalAsync(string finding, Func<Task> call)
        {
            try
            {
                await call().ConfigureAwait(false);
            }
            catch (ArgumentException)
            {
                return;
            }

            throw trial.Broken(finding + ".");
        }
    }

    private static async Task CheckValueMemoryAsync(StorageTrial trial)
    {
        await trial.OpenAsync().ConfigureAwait(false);
        var value = Bytes(100, 1);
        await trial.Storage.WriteValueAsync("written", value).ConfigureAwait(false);
        value.AsSpan().Clear();
        await trial.Storage.WriteValueAsync("read", Bytes(100, 1)).ConfigureAwait(false);
        (await trial.Storage.ReadValueAsync("read").ConfigureAwait(false)).AsSpan().Clear();
        await ExpectValueAsync(trial, "written", Bytes(100, 1)).ConfigureAwait(false);
        await ExpectValueAsync(trial, "read", Bytes(100, 1)).ConfigureAwait(false);
    }

    private static async Task CheckConcurrencyAsync(StorageTrial trial)
    {
        const int Rounds = 3;
        await trial.OpenAsync().ConfigureAwait(false);
        var values = trial.Storage;
        byte[][] written = [.. Enumerable.Range(1, 4).Select(static writer => Bytes(writer * 5000, writer))];
        StoredBatch[] batches = [.. Enumerable.Range(1, Rounds).Select(first => Batch(trial.Self, (ulong)first))];

        // All writers start at once, and each also makes calls that overlap. So calls overlap where there is only one thread, too.
        await Task.WhenAll([Task.Run(AppendAsync), .. written.Select(value => Task.Run(() => UseAsync(value)))]).ConfigureAwait(false);
        await trial.NowAndAfterReopeningAsync(async () =>
        {
            foreach (var value in written) await ExpectValueAsync(trial, $"own/{value.Length}", value).ConfigureAwait(false);
            await ExpectBatchesAsync(trial, batches).ConfigureAwait(false);
        }).ConfigureAwait(false);

        async Task AppendAsync()
        {
            foreach (var batch in batches) await trial.Storage.AppendAsync([batch]).ConfigureAwait(false);
        }

        async Task UseAsync(byte[] value)
        {
            for (var round = 0; round < Rounds; round++)
            {
                await Task.WhenAll(
                    values.WriteValueAsync("shared", value).AsTask(),
                    values.WriteValueAsync($"own/{value.Length}", value).AsTask(),
                    values.ListKeysAsync("own/").AsTask()).ConfigureAwait(false);
                var read = await values.ReadValueAsync("shared").ConfigureAwait(false);
                trial.Expect(written.Any(whole => whole.AsSpan().SequenceEqual(read)), $"no call wrote the value read: {Describe(read)}.");
            }
        }
    }

    private static async Task WriteTrickyKeysAsync(StorageTrial trial)
    {
        foreach (var (index, key) in TrickyKeys.Index()) await trial.Storage.WriteValueAsync(key, Bytes(4, index)).ConfigureAwait(false);
    }

    private static async Task ExpectValueAsync(StorageTrial trial, string key, byte[]? value)
    {
        var values = trial.Storage;
        trial.ExpectEqual($"the value of '{key}'", Describe(value), Describe(await values.ReadValueAsync(key).ConfigureAwait(false)));
        var copy = new byte[value?.Length ?? 0];
        var length = await values.CopyValueAsync(key, copy).ConfigureAwait(false);
        trial.ExpectEqual($"the copy of '{key}'", Describe(value), Describe(length is null ? null : copy));
        trial.Expect(
            length == value?.Length && length == await values.CopyValueAsync(key, copy.AsMemory(copy.Length / 2)).ConfigureAwait(false),
            $"CopyValueAsync does not return the length of '{key}'.");
    }
}
