using System.Text;
using Scuttlegen.Sqlite;
using Scuttlegen.Tests;

namespace Scuttlegen.Ed25519.Tests;

/// <summary>Stores that read their genesis from a file, which the owner creates.</summary>
public sealed class InvitationTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-invitation-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Invitation => PathOf("data/invitation.txt");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_creator_is_the_owner_and_a_peer_with_the_file_joins()
    {
        var network = new InMemoryNetwork();
        await using var alice = await LedgerStore.OpenAsync(o => Invite(o, "alice", create: true).UseTransport(network.Connect()));
        await using var bob = await LedgerStore.OpenAsync(o => Invite(o, "bob").UseTransport(network.Connect()));
        bob.Dispatch(new Added(2));

        await Eventually.Holds(() => alice.History.Count == 1);
        Assert.Equal(alice.Source.Peer, bob.Genesis!.Owner);
        Assert.Equal(AccessRole.None, bob.Genesis.DefaultRole);
    }

    [Fact]
    public async Task A_peer_that_starts_before_the_file_exists_is_told_to_copy_it_and_creates_nothing()
    {
        var missing = await Assert.ThrowsAsync<FileNotFoundException>(async () => await OpenAsync("bob"));

        Assert.Equal(Invitation, missing.FileName);
        Assert.Contains("Copy it from the store's owner", missing.Message, StringComparison.Ordinal);
        Assert.Empty(_folder.EnumerateFileSystemInfos());
    }

    [Fact]
    public async Task Of_two_peers_that_create_the_file_at_once_the_later_one_does_not_open()
    {
        var late = Invite(new StoreOptions(), "bob", create: true);
        await using var alice = await OpenAsync("alice", create: true);

        var refused = await Assert.ThrowsAsync<IOException>(async () => await LedgerStore.OpenAsync(_ => late));

        Assert.Contains("Pass create: true on one peer only", refused.Message, StringComparison.Ordinal);
        Assert.Equal(alice.Genesis, Invite(new StoreOptions(), "bob").Genesis);
    }

    [Fact]
    public async Task Two_stores_of_one_owner_may_create_the_file_at_once()
    {
        var late = Invite(new StoreOptions { Room = "second" }, "alice", create: true);
        await using var first = await OpenAsync("alice", create: true);

        await using var second = await LedgerStore.OpenAsync(_ => late);

        Assert.Equal(first.Genesis, second.Genesis);
    }

    [Fact]
    public async Task A_guest_that_tries_to_recreate_the_file_leaves_none()
    {
        await (await OpenAsync("alice", create: true)).DisposeAsync();
        await (await OpenAsync("bob")).DisposeAsync();
        File.Delete(Invitation);

        await Assert.ThrowsAsync<FeedStorageException>(async () => await OpenAsync("bob", create: true));

        Assert.False(File.Exists(Invitation));
    }

    [Fact]
    public async Task A_file_that_cannot_be_created_fails_the_opening_and_says_what_to_do()
    {
        await File.WriteAllTextAsync(PathOf("data"), "not a folder", Cancel);

        var refused = await Assert.ThrowsAsync<IOException>(async () => await OpenAsync("alice", create: true));

        Assert.StartsWith($"The invitation '{Invitation}' cannot be created", refused.Message, StringComparison.Ordinal);
        Assert.Contains("If this peer's log is new, delete it too", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_genesis_that_later_options_replace_is_not_written()
    {
        var other = Genesis.Create(PeerId.NewRandom());

        await using var store = await LedgerStore.OpenAsync(o => Invite(o, "alice", create: true) with { Genesis = other });

        Assert.False(File.Exists(Invitation));
    }

    [Fact]
    public void The_key_that_all_programs_of_a_user_share_begins_another_store_each_time()
    {
        using var key = Ed25519Key.Create();
        var options = new StoreOptions().UseSigner(_ => new Ed25519Signer(key, ownsKey: false, new FileKeyStore(FileKeyStore.DefaultPath)));

        var (one, another) = (options.UseInvitation(Invitation, create: true), options.UseInvitation(Invitation, create: true));

        Assert.NotEqual(one.Genesis, another.Genesis);
        Assert.Equal(key.Peer, one.Genesis!.Owner);
    }

    [Fact]
    public async Task The_owner_recreates_a_lost_file_and_keeps_the_log()
    {
        await using (var first = await OpenAsync("alice", create: true)) await first.DispatchAsync(new Added(2), Cancel);
        File.Delete(Invitation);

        await using var again = await OpenAsync("alice", create: true);

        Assert.Single(again.History);
    }

    /// <summary>A later release must recreate the same file.</summary>
    [Fact]
    public async Task The_invitation_of_a_key_never_changes()
    {
        using var key = Ed25519Key.Import(Enumerable.Repeat((byte)7, Ed25519Key.Size).ToArray());

        await using var store = await LedgerStore.OpenAsync(o => o.UseEd25519(key).UseInvitation(Invitation, create: true));

        Assert.Equal($"{Genesis.Create(key.Peer, "", AccessRole.None, new byte[16])}\n", await File.ReadAllTextAsync(Invitation, Cancel));
    }

    [Fact]
    public async Task A_log_without_an_owner_is_refused_unchanged_and_still_opens_without_one()
    {
        await using (var old = await OpenOwnerlessAsync()) await old.DispatchAsync(new Added(2), Cancel);
        var before = await File.ReadAllBytesAsync(PathOf("alice.db"), Cancel);

        var refused = await Assert.ThrowsAsync<FeedStorageException>(async () => await OpenAsync("alice", create: true));

        Assert.Equal(FeedStorageError.OtherStore, refused.Error);
        Assert.Contains("A log that was written without an owner cannot get one", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllBytesAsync(PathOf("alice.db"), Cancel));
        Assert.False(File.Exists(Invitation));
        await using var again = await OpenOwnerlessAsync();
        Assert.Single(again.History);

        ValueTask<LedgerStore> OpenOwnerlessAsync() =>
            LedgerStore.OpenAsync(o => o.UseEd25519(PathOf("alice.key")).UseSqlite(PathOf("alice.db")));
    }

    [Fact]
    public void An_empty_damaged_or_other_file_is_refused_and_never_replaced()
    {
        Directory.CreateDirectory(PathOf("data"));
        var valid = Encoding.ASCII.GetBytes(Invite(new StoreOptions(), "alice", create: true).Genesis!.ToString());
        var shortened = Enumerable.Range(0, valid.Length).Select(length => valid[..length]);
        var changed = Enumerable.Range(0, valid.Length).Select(at => (byte[])[.. valid[..at], (byte)(valid[at] ^ 1), .. valid[(at + 1)..]]);
        var another = Encoding.ASCII.GetBytes($"\n{Genesis.Create(PeerId.NewRandom())}");
        byte[][] others = [[.. valid, .. another], [0xc3, 0x28], new byte[100_000], File.ReadAllBytes(PathOf("alice.key"))];

        foreach (var content in shortened.Concat(changed).Concat(others))
        {
            File.WriteAllBytes(Invitation, content);
            var refused = Assert.Throws<InvalidDataException>(() => Invite(new StoreOptions(), "alice", create: true));
            Assert.StartsWith($"The file '{Invitation}' holds no valid invitation", refused.Message, StringComparison.Ordinal);
            Assert.Contains(refused.InnerException!.Message, refused.Message, StringComparison.Ordinal);
            Assert.Equal(content, File.ReadAllBytes(Invitation));
        }
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void An_editor_may_change_the_encoding_and_wrap_the_text(string encoding)
    {
        var genesis = Invite(new StoreOptions(), "alice", create: true).Genesis!;
        Directory.CreateDirectory(PathOf("data"));
        File.WriteAllText(Invitation, $"\r\n  {genesis.ToString().Insert(40, "\r\n")} \r\n", Encoding.GetEncoding(encoding));

        Assert.Equal(genesis, Invite(new StoreOptions(), "bob").Genesis);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_wrong_call_says_what_to_do_and_creates_nothing(bool create)
    {
        var signed = new StoreOptions().UseEd25519(PathOf("alice.key"));
        AssertRefused(new StoreOptions(), Invitation, "Call UseEd25519 before UseInvitation");
        AssertRefused(signed with { Genesis = Genesis.Create(PeerId.NewRandom()) }, Invitation, "have a genesis already");
        AssertRefused(signed, _folder.FullName, "not in a folder");
        AssertRefused(signed, PathOf("new/"), "not in a folder");
        AssertRefused(signed, " ", "path");
        Assert.Empty(_folder.EnumerateFileSystemInfos());

        void AssertRefused(StoreOptions options, string path, string advice)
        {
            var refused = Assert.Throws<ArgumentException>(() => options.UseInvitation(path, create));
            Assert.Contains(advice, refused.Message, StringComparison.Ordinal);
        }
    }

    private string PathOf(string file) => Path.GetFullPath(file, _folder.FullName);

    private StoreOptions Invite(StoreOptions options, string peer, bool create = false) =>
        options.UseEd25519(PathOf($"{peer}.key")).UseInvitation(Invitation, create);

    private ValueTask<LedgerStore> OpenAsync(string peer, bool create = false) =>
        LedgerStore.OpenAsync(o => Invite(o, peer, create).UseSqlite(PathOf($"{peer}.db")));
}
