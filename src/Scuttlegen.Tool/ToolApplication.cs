using System.Text.RegularExpressions;
using Scuttlegen.Sqlite;
using Scuttlegen.Tool.Files;
using Scuttlegen.Tool.Keys;
using Scuttlegen.Tool.Logs;
using Scuttlegen.Tool.Peers;
using Scuttlegen.Tool.Serving;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool;

/// <summary>The whole command line as an object, so that tests run it without a process.</summary>
internal static partial class ToolApplication
{
    /// <summary>Runs one command.</summary>
    /// <param name="arguments">The command line without the program.</param>
    /// <param name="terminal">Where to write.</param>
    /// <param name="cancellationToken">Stops the command.</param>
    /// <returns>An <see cref="ExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] arguments, Terminal terminal, CancellationToken cancellationToken)
    {
        try
        {
            return await RunCommandAsync(arguments, terminal, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return ExitCode.Interrupted;
        }
        catch (Exception refused) when (refused is UsageException or CommandAppException or ArgumentException or FormatException)
        {
            terminal.WriteNote($"Error: {HidePasswords(Reword(refused.Message, arguments), arguments)}");
            return ExitCode.Usage;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or InvalidOperationException
            or InvalidDataException or Wire.WireFormatException or PlatformNotSupportedException)
        {
            terminal.WriteNote($"Error: {HidePasswords(failure.Message, arguments)}{AdviceOn(failure)}");
            return ExitCode.Failure;
        }
        catch (OutOfMemoryException)
        {
            terminal.WriteNote("Error: There is not enough memory. Allow the process more, or divide the input of an import.");
            return ExitCode.Failure;
        }
    }

    private static async Task<int> RunCommandAsync(string[] arguments, Terminal terminal, CancellationToken cancellationToken)
    {
        var (application, start) = (new CommandApp(), new CommandStart());
        application.Configure(configuration => Configure(configuration.SetInterceptor(start), terminal));
        try
        {
            // For a group without a command, such as 'log', the library prints the help and returns a code of its own.
            var code = await application.RunAsync(arguments, cancellationToken).ConfigureAwait(false);
            return start.HasHappened || code == ExitCode.Success ? code : ExitCode.Usage;
        }
        finally
        {
            terminal.Flush();
        }
    }

    private static void Configure(IConfigurator configuration, Terminal terminal)
    {
        configuration.SetApplicationName("scuttlegen");
        configuration.ConfigureConsole(terminal.Console);
        configuration.UseAssemblyInformationalVersion();
        configuration.UseStrictParsing();
        configuration.PropagateExceptions();
        configuration.AddCommand<ServeCommand>("serve").WithData(terminal)
            .WithDescription("Keeps the updates of stores, and passes them on to other peers, until it is stopped.")
            .WithExample("serve", "BoardStore", "--listen", "0.0.0.0:7400");
        configuration.AddBranch("log", log =>
        {
            log.SetDescription("Reads, checks and repairs the log of a store.");
            log.AddCommand<ShowCommand>("show").WithData(terminal).WithDescription("Prints the updates, in their order.");
            log.AddCommand<TailCommand>("tail").WithData(terminal).WithDescription("Prints the last updates.");
            log.AddCommand<ExportCommand>("export").WithData(terminal).WithDescription("Writes the updates as JSON Lines.");
            log.AddCommand<ImportCommand>("import").WithData(terminal)
                .WithDescription("Writes the actions in JSON Lines as new updates of this log's peer.");
            log.AddCommand<StatsCommand>("stats").WithData(terminal).WithDescription("Counts the updates by kind and by author.");
            log.AddCommand<VerifyCommand>("verify").WithData(terminal).WithDescription("Checks everything that the log holds.");
            log.AddCommand<DiffCommand>("diff").WithData(terminal).WithDescription("Says which updates only one of two logs has.");
            log.AddCommand<RecoverCommand>("recover").WithData(terminal)
                .WithDescription("Makes a damaged log usable: keeps what is intact, and the damaged file under another name.");
        });
        configuration.AddCommand<PeersCommand>("peers").WithData(terminal)
            .WithDescription("Lists the peers of a room on NATS, with their versions and how far each is behind.");
        configuration.AddCommand<PermissionsCommand>("permissions").WithData(terminal)
            .WithDescription("Prints the NATS permissions that a peer needs.");
        configuration.AddBranch("files", files =>
        {
            files.SetDescription("Lists and checks the attachments in the folder of a room host.");
            files.AddCommand<ListFilesCommand>("list").WithData(terminal).WithDescription("Lists the attachments, without reading them.");
            files.AddCommand<VerifyFilesCommand>("verify").WithData(terminal).WithDescription("Lists them, and checks all their bytes.");
        });
        configuration.AddBranch("rooms", rooms =>
        {
            rooms.SetDescription("Works on all rooms of a host.");
            rooms.AddCommand<MoveRoomsCommand>("move").WithData(terminal).WithDescription("Moves a folder of rooms to PostgreSQL.");
        });
        configuration.AddBranch("keys", keys =>
        {
            keys.SetDescription("Creates and shows the keys with which peers sign.");
            keys.AddCommand<CreateKeyCommand>("create").WithData(terminal).WithDescription("Creates a key file.");
            keys.AddCommand<ShowKeyCommand>("show").WithData(terminal).WithDescription("Shows whose key a file holds.");
        });
        configuration.AddBranch("genesis", genesis =>
        {
            genesis.SetDescription("Creates and shows the invitations to stores that have an owner.");
            genesis.AddCommand<CreateGenesisCommand>("create").WithData(terminal).WithDescription("Creates the genesis of a new store.");
            genesis.AddCommand<ShowGenesisCommand>("show").WithData(terminal).WithDescription("Shows what a genesis says.");
            genesis.AddCommand<InviteCommand>("invite").WithData(terminal)
                .WithDescription("Prints the invitation, and how to join the store with it.");
        });
    }

    /// <summary>An address that is mistyped or misplaced is quoted by code that knows nothing of passwords.</summary>
    private static string HidePasswords(string message, string[] arguments) => arguments
        .Select(static argument => UserInfo().Match(argument)).Where(static match => match.Success)
        .Aggregate(message, static (text, match) => text.Replace(match.Value, "", StringComparison.Ordinal));

    [GeneratedRegex("(?<=://).+@")]
    private static partial Regex UserInfo();

    /// <summary>Takes the names of parameters and types out of a message. Users of the command line do not know them.</summary>
    private static string Reword(string message, string[] arguments)
    {
        if (FailedConversion().Match(message) is not { Success: true } match) return message.Split(" (Parameter '", 2)[0];
        var (value, choices) = (match.Groups["value"].Value, match.Groups["choices"].Value);
        var what = arguments.Any(argument => argument.EndsWith(value, StringComparison.Ordinal))
            ? $"'{value}' does not fit its option."
            : "An option lacks its value.";
        return $"{what}{(choices.Length > 0 ? choices : " It takes a whole number from 0 on")}.";
    }

    [GeneratedRegex(@"^Failed to convert '(?<value>.*)' to [\w`]+\.(?<choices>.*)$")]
    private static partial Regex FailedConversion();

    private static string AdviceOn(Exception failure) => failure is not FeedStorageException storage
        ? ""
        : storage.Error switch
        {
            FeedStorageError.InUse => " To read the log of a running peer, ask the peer for it: --peer ADDRESS --store NAME.",
            FeedStorageError.Damaged or FeedStorageError.NotALog => " On the command line: scuttlegen log recover LOG.",
            _ => "",
        };

    private sealed class CommandStart : ICommandInterceptor
    {
        public bool HasHappened { get; private set; }

        public void Intercept(CommandContext context, CommandSettings settings) => HasHappened = true;
    }
}
