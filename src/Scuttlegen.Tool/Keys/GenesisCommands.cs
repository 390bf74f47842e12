using System.ComponentModel;
using System.Text.Json;
using Scuttlegen.Ed25519;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Keys;

/// <summary>Creates the genesis of a new store.</summary>
internal sealed class CreateGenesisCommand : ToolCommand<CreateGenesisCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (settings.NewKey is not null && (settings.Key ?? settings.Owner) is not null)
            throw new UsageException("--new-key creates the owner's key, so leave out --key and --owner.");
        using var newKey = settings.NewKey is null ? null : Ed25519Key.Create();
        var owner = newKey?.Peer ?? FindOwner(settings);
        if (settings.Role == AccessRole.Owner) throw new UsageException("--role takes None, Reader or Writer.");
        var genesis = Genesis.Create(owner, settings.Name, settings.Role);

        // New peers need the store's original genesis, so its file is never overwritten.
        var path = settings.Output;
        if (File.Exists(path))
            throw new IOException($"There is a file '{path}' already, and an invitation is never overwritten: choose another name.");
        if (newKey is not null) new FileKeyStore(settings.NewKey!).Save(newKey);
        if (path is not null)
        {
            await using var file = new FileStream(path, FileMode.CreateNew, FileAccess.Write);
            await using var writer = new StreamWriter(file);
            await writer.WriteLineAsync(genesis.ToString().AsMemory(), cancellationToken).ConfigureAwait(false);
        }

        if (settings.Json) terminal.WriteJson(GenesisFacts.Of(genesis));
        else terminal.WriteLine(genesis.ToString());
        return ExitCode.Success;
    }

    private static PeerId FindOwner(Settings settings)
    {
        if (settings.Owner is null) return KeyFile.Read(Path.GetFullPath(settings.Key ?? FileKeyStore.DefaultPath));
        return PeerId.TryParse(settings.Owner, null, out var peer)
            ? peer
            : throw new UsageException($"--owner takes the id of a peer, 64 hexadecimal digits, not '{settings.Owner}'.");
    }

    internal sealed class Settings : CommandSettings
    {
        [CommandOption("--name <TEXT>")]
        [Description("The name that members see. At most 64 characters.")]
        public string Name { get; init; } = "";

        [CommandOption("--key <FILE>")]
        [Description("The key of the owner. Default: the file that UseEd25519() uses.")]
        public string? Key { get; init; }

        [CommandOption("--new-key <FILE>")]
        [Description("Creates the key of the owner in this new file. Choose a place outside of your project.")]
        public string? NewKey { get; init; }

        [CommandOption("--owner <PEER>")]
        [Description("The id of the owner, if the key is on another machine.")]
        public string? Owner { get; init; }

        [CommandOption("--role <ROLE>")]
        [Description("What everybody may do to whom no owner has given a role: None, Reader or Writer. Default: None.")]
        public AccessRole Role { get; init; } = AccessRole.None;

        [CommandOption("-o|--output <FILE>")]
        [Description("Also writes the text into a new file.")]
        public string? Output { get; init; }

        [CommandOption("--json")]
        [Description("Prints JSON.")]
        public bool Json { get; init; }
    }
}

/// <summary>Shows what a genesis says.</summary>
internal sealed class ShowGenesisCommand : ToolCommand<ShowGenesisCommand.Settings>
{
    protected override Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        var genesis = GenesisArgument.Read(settings.Text);
        if (settings.Json)
        {
            terminal.WriteJson(GenesisFacts.Of(genesis));
        }
        else
        {
            terminal.WriteLine($"Name:         {genesis.Name}");
            terminal.WriteLine($"Owner:        {genesis.Owner}");
            terminal.WriteLine($"Default role: {genesis.DefaultRole}");
        }

        return Task.FromResult(ExitCode.Success);
    }

    internal sealed class Settings : CommandSettings
    {
        [CommandArgument(0, "<TEXT|FILE>")]
        [Description("The text of the genesis, or a file that holds it.")]
        public string Text { get; init; } = "";

        [CommandOption("--json")]
        [Description("Prints JSON.")]
        public bool Json { get; init; }
    }
}

/// <summary>Prints an invitation, and how to join a store with it.</summary>
internal sealed class InviteCommand : ToolCommand<InviteCommand.Settings>
{
    protected override Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        var genesis = GenesisArgument.Read(settings.Text);
        var id = StoreId.Create(settings.Store, settings.Room, genesis);
        if (settings.Json)
        {
            terminal.WriteJson(new { settings.Store, settings.Room, StoreId = id.ToString(), Invitation = genesis.ToString() });
            return Task.FromResult(ExitCode.Success);
        }

        var room = settings.Room.Length == 0 ? "" : $"Room = {QuoteForCSharp(settings.Room)}, ";
        terminal.WriteLine($"Invitation to '{genesis.Name}', owned by {genesis.Owner}:");
        terminal.WriteLine("");
        terminal.WriteLine(genesis.ToString());
        terminal.WriteLine("");
        terminal.WriteLine(
            $"In the application: {settings.Store}.OpenAsync(o => (o with "
            + $"{{ {room}Genesis = Genesis.Parse(\"scuttlegen:…\") }}).UseEd25519()…)");
        terminal.WriteLine(
            $"On a server:        scuttlegen serve {QuoteForShell(settings.Store)} "
            + $"{(settings.Room.Length == 0 ? "" : $"--room {QuoteForShell(settings.Room)} ")}--genesis scuttlegen:…");
        return Task.FromResult(ExitCode.Success);
    }

    // C# reads the strings of JSON.
    private static string QuoteForCSharp(string text) => JsonSerializer.Serialize(text, Terminal.Json);

    /// <summary>Makes a text one word of a POSIX shell.</summary>
    private static string QuoteForShell(string text) => text.All(static c => char.IsLetterOrDigit(c) || c is '-' or '_' or '.')
        ? text
        : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    internal sealed class Settings : CommandSettings
    {
        [CommandArgument(0, "<TEXT|FILE>")]
        [Description("The text of the genesis, or a file that holds it.")]
        public string Text { get; init; } = "";

        [CommandOption("--store <NAME>", isRequired: true)]
        [Description("The name of the store.")]
        public string Store { get; init; } = "";

        [CommandOption("--room <NAME>")]
        [Description("The room of the store.")]
        public string Room { get; init; } = "";

        [CommandOption("--json")]
        [Description("Prints JSON.")]
        public bool Json { get; init; }
    }
}

/// <summary>What a genesis says, as JSON.</summary>
internal sealed record GenesisFacts(string Name, string Owner, AccessRole DefaultRole, string Invitation)
{
    public static GenesisFacts Of(Genesis genesis) =>
        new(genesis.Name, genesis.Owner.ToString(), genesis.DefaultRole, genesis.ToString());
}
