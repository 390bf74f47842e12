using System.CommandLine;
using Chat;
using Chat.Terminal;
using Scuttlegen;
using Scuttlegen.Encryption;
using Spectre.Console;

var invitation = new Argument<Invitation?>("invitation")
{
    Description = "The link of a room. Without it, you begin a new room.",
    Arity = ArgumentArity.ZeroOrOne,
    CustomParser = result =>
    {
        if (result.Tokens is not [var token]) return null;
        if (Invitation.Parse(token.Value) is { } parsed) return parsed;
        result.AddError("This is not an invitation. It should be a link such as http://localhost:5080/#…, with a long key behind the #.");
        return null;
    },
};
var server = new Option<string>("--server")
{
    Description = "The address of the server for a new room.",
    DefaultValueFactory = _ => "http://localhost:5080",
};
server.Validators.Add(result =>
{
    if (!Uri.TryCreate(result.GetValueOrDefault<string>(), UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
        result.AddError("--server takes an address such as http://localhost:5080.");
});
var name = new Option<string>("--name")
{
    Description = "What the others call you.",
    DefaultValueFactory = _ => Environment.UserName,
};
var folder = new Option<string?>("--folder")
{
    Description = "Where your key and your rooms are kept. Default: a folder for each name, among the data of your applications.",
};

var command = new RootCommand("Talk in an encrypted room.") { invitation, server, name, folder };
command.SetAction(async (arguments, cancellationToken) =>
{
    var me = arguments.GetRequiredValue(name);
    var way = arguments.GetValue(invitation) ?? Invitation.ToNewRoom(new Uri(arguments.GetRequiredValue(server)));
    var data = Directory.CreateDirectory(arguments.GetValue(folder) ?? Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), "scuttlegen-chat", me)).FullName;

    using var key = RoomKey.Import(way.Key.Span);
    try
    {
        await using var store = await ChatStore.OpenAsync(
            o => (o with { Room = way.Room })
                .UseEd25519(Path.Combine(data, "me.key"))
                .WithoutOwner()
                .UseSqlite(Path.Combine(data, $"{way.Room}.db"))
                .UseRoomKey(key)
                .UseWebSocket(way.Gossip.ToString()),
            cancellationToken);
        var conversation = new Conversation(store, way);
        if (store.State.Names.GetValueOrDefault(store.Source.Peer) != me && conversation.Execute($"/name {me}") is { Length: > 0 } problem)
        {
            Console.Error.WriteLine(problem);
            return 1;
        }

        if (Console.IsInputRedirected || Console.IsOutputRedirected) await PlainText.RunAsync(conversation, cancellationToken);
        else await new FullScreen(conversation, AnsiConsole.Console).RunAsync(cancellationToken);
        return 0;
    }
    catch (IOException exception)
    {
        // The same person may have this room open in another window, for example.
        Console.Error.WriteLine(exception.Message);
        return 1;
    }
});
return await command.Parse(args).InvokeAsync();
