using System.Globalization;
using System.Threading.Channels;
using Scuttlegen;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Chat.Terminal;

/// <summary>Draws the room anew whenever something changes, with the line that is being typed below it.</summary>
internal sealed class FullScreen(Conversation conversation, IAnsiConsole console)
{
    private string _draft = "";
    private string _answer = Conversation.Help;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // The keys that are pressed; null where only the room has changed.
        var events = Channel.CreateUnbounded<ConsoleKeyInfo?>();
        using var subscription = conversation.Store.Subscribe(_ => events.Writer.TryWrite(null));
        using var people = conversation.Presence.SubscribeToOthers(_ => events.Writer.TryWrite(null));
        using var status = conversation.Store.Sync.Subscribe(_ => events.Writer.TryWrite(null));
        new Thread(() => ReadKeys(events.Writer)) { IsBackground = true }.Start();

        // If there is not enough room, the oldest lines are left out.
        var live = console.Live(Draw()).AutoClear(true).Overflow(VerticalOverflow.Crop).Cropping(VerticalOverflowCropping.Top);
        await live.StartAsync(async screen =>
        {
            await foreach (var key in events.Reader.ReadAllAsync(cancellationToken))
            {
                if (key is { } pressed && !Press(pressed)) break;
                screen.UpdateTarget(Draw());
            }
        });
    }

    private static void ReadKeys(ChannelWriter<ConsoleKeyInfo?> events)
    {
        while (true) events.TryWrite(Console.ReadKey(intercept: true));
    }

    /// <returns>Whether to go on.</returns>
    private bool Press(ConsoleKeyInfo key)
    {
        switch (key.Key)
        {
            case ConsoleKey.Enter:
                var line = _draft.Trim();
                (_draft, _answer) = ("", "");
                if (line == "/quit") return false;
                if (line != "") _answer = conversation.Execute(line);
                break;
            case ConsoleKey.Backspace:
                // The last character may consist of several, as emojis do.
                if (_draft != "") _draft = _draft[..StringInfo.ParseCombiningCharacters(_draft)[^1]];
                break;
            case ConsoleKey.Escape:
                _draft = "";
                break;
            default:
                if (!char.IsControl(key.KeyChar)) _draft += key.KeyChar;
                break;
        }

        if (new Here(IsTyping: _draft is [not '/', ..]) is var now && now != conversation.Presence.Value) conversation.Presence.Set(now);
        return true;
    }

    private Rows Draw()
    {
        var room = conversation.Store.State;
        var newest = room.Messages.Skip(room.Messages.Count - console.Profile.Height);
        var unsent = Room.MessagesIn(conversation.Store.Sync.Status.Pending);
        var title = Printable.From($"{(room.Name is "" ? "Unnamed room" : room.Name)} · {conversation.People ?? "offline"}");
        List<IRenderable> rows =
        [
            .. newest.Select(entry => DrawMessage(room, entry.Key, entry.Value, unsent.Contains(entry.Key))),
            new Rule(Markup.Escape(title)) { Justification = Justify.Left, Style = Style.Parse("grey") },
        ];
        if (_answer != "") rows.Add(new Text(Printable.From(_answer), Style.Parse("grey")));
        rows.Add(new Text($"> {_draft}█"));
        return new Rows(rows);
    }

    private Paragraph DrawMessage(Room room, Stamp stamp, Message message, bool isUnsent)
    {
        var author = stamp.Source.Peer;
        return new Paragraph()
            .Append($"{message.SaidAt.ToLocalTime():HH:mm} ", Style.Parse("grey"))
            .Append(Printable.From(room.NameOf(author)), Style.Parse(author == conversation.Store.Source.Peer ? "bold blue" : "bold green"))
            .Append($"  {Printable.Indent(Printable.From(message.Text))}")
            .Append(Conversation.Remarks(message), Style.Parse("grey"))
            .Append(isUnsent ? " (not sent yet)" : "", Style.Parse("grey"));
    }
}
