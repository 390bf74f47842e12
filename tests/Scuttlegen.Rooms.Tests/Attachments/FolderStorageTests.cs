using System.Runtime.Versioning;

namespace Scuttlegen.Rooms.Tests.Attachments;

public sealed class FolderStorageTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-pieces-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public async Task The_folder_of_a_host_and_all_its_files_are_private()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Files have no modes.");
        const UnixFileMode ownerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var root = Path.Combine(_folder.FullName, "host");

        using var rooms = await SqliteFolder.OpenAsync(root);
        await new FolderStorage(Path.Combine(root, "files")).WriteValueAsync("mill/file/0", new byte[1], Cancel);

        var files = Directory.GetFiles(root, "*", SearchOption.AllDirectories);
        Assert.Equal(ownerOnly | UnixFileMode.UserExecute, File.GetUnixFileMode(root));
        Assert.Contains(Path.Combine(root, "rooms.db"), files);
        Assert.All(files, static file => Assert.Equal(ownerOnly, File.GetUnixFileMode(file)));
    }

    [Fact]
    public async Task A_piece_can_be_replaced_and_deleted_while_it_is_read()
    {
        const string key = "mill/file/0";
        var (storage, piece) = (new FolderStorage(_folder.FullName), new byte[100_000]);
        var writing = WriteAsync();
        await Task.WhenAll(writing, Task.Run(ReadAsync, Cancel));

        async Task WriteAsync()
        {
            for (var round = 0; round < 60; round++)
                await (round % 3 == 2 ? storage.DeleteValueAsync(key, Cancel) : storage.WriteValueAsync(key, piece, Cancel));
        }

        async Task ReadAsync()
        {
            var buffer = new byte[piece.Length];
            while (!writing.IsCompleted) Assert.Equal(piece.Length, await storage.CopyValueAsync(key, buffer, Cancel) ?? piece.Length);
        }
    }
}
