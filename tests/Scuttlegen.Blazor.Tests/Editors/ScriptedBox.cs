using System.Text.Json;
using Jint;
using Jint.Native;
using Scuttlegen.Editors;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Both halves of an exchange, without a browser. The test decides when each message arrives.</summary>
internal sealed class ScriptedBox
{
    private const string View = """
        import { Exchange } from './exchange.js';
        import { apply } from './changes.js';

        export function create(text, send) {
            const box = { text, selection: { anchor: 0, head: 0 }, carets: [], writes: 0 };
            const exchange = new Exchange(text, {
                read: () => ({ text: box.text, selection: box.selection, hasFocus: true }),
                write: (changes, selection) => Object.assign(box, { text: apply(box.text, changes), selection, writes: box.writes + 1 }),
                showCarets: carets => box.carets = carets,
                setReadOnly: isReadOnly => box.isReadOnly = isReadOnly,
                send: request => send(JSON.stringify(request)),
            });
            return Object.assign(box, {
                call: (name, json) => exchange[name](...JSON.parse(json)),
                type(index, length, text) {
                    box.text = box.text.slice(0, index) + text + box.text.slice(index + length);
                    box.selection = { anchor: index + text.length, head: index + text.length };
                    exchange.update();
                },
            });
        }
        """;

    private readonly TextExchange _exchange;
    private readonly JsValue _box;

    /// <param name="scripts">The result of <see cref="LoadScripts"/>.</param>
    /// <param name="text">The text to edit.</param>
    /// <param name="isSingleLine">Whether the box is an input.</param>
    public ScriptedBox(JsValue scripts, ISharedText text, bool isSingleLine = false)
    {
        _exchange = new TextExchange(text, isSingleLine);
        var send = JsValue.FromObject(scripts.AsObject().Engine, new Action<string>(Requests.Enqueue));
        _box = scripts.Get("create").Call(_exchange.InitialText, send);
        Call("update");
    }

    /// <summary>The messages on their way to .NET.</summary>
    public Queue<string> Requests { get; } = [];

    /// <summary>The messages on their way to the box.</summary>
    public Queue<(string Method, string Arguments)> Patches { get; } = [];

    public string Text => _box.Get("text").AsString();

    public int Caret => (int)_box.Get("selection").Get("head").AsNumber();

    public int Writes => (int)_box.Get("writes").AsNumber();

    public int Reloads { get; private set; }

    public bool IsComposing
    {
        get;
        set => Call("setComposing", (field = value) ? "[true]" : "[false]");
    }

    public static JsValue LoadScripts()
    {
        var engine = new Engine(static options => options.EnableModules(Path.Combine(AppContext.BaseDirectory, "scripts")));
        engine.Modules.Add("view", View);
        return engine.Modules.Import("view");
    }

    public void Call(string method, string arguments = "[]") => _box.Get("call").Call(method, arguments);

    public void Type(int index, int deletedLength, string text) => _box.Get("type").Call(index, deletedLength, text);

    public void DeliverRequest()
    {
        if (!Requests.TryDequeue(out var json)) return;
        var request = JsonSerializer.Deserialize(json, MessageJson.Default.Request)!;
        if (_exchange.Answer(request) is not { } answer) return;
        if (answer.Text is not null) Reloads++;
        Patches.Enqueue(("receiveAnswer", $"[{request.Number}, {JsonSerializer.Serialize(answer, MessageJson.Default.Patch)}]"));
    }

    public void DeliverPatch()
    {
        if (Patches.TryDequeue(out var patch)) Call(patch.Method, patch.Arguments);
    }

    public void Push()
    {
        if (_exchange.TryPush() is { } patch)
            Patches.Enqueue(("receivePush", $"[{JsonSerializer.Serialize(patch, MessageJson.Default.Patch)}]"));
    }

    /// <summary>Loses all messages that are on their way.</summary>
    public void Reconnect()
    {
        Requests.Clear();
        Patches.Clear();
    }

    /// <summary>Delivers messages until there are none.</summary>
    public void Settle()
    {
        Push();
        for (var rounds = 0; Requests.Count + Patches.Count > 0; rounds++)
        {
            Assert.True(rounds < 1000, "The exchange does not come to rest.");
            DeliverRequest();
            DeliverPatch();
            Push();
        }
    }
}
