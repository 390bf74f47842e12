using System.Text.Json;
using Jint;
using Jint.Native;
using Scuttlegen.Crdt;
using Scuttlegen.Editors;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Both halves of an exchange, without a browser. The test decides when each message arrives.</summary>
internal sealed class ScriptedBox
{
    private const string View = """
        import { findChange } from './changes.js';
        import { composeEdits, noEdit } from './edits.js';
        import { Exchange } from './exchange.js';

        export function create(first, send) {
            // The formats of each character, and of the last line's newline.
            const box = { text: '', keys: [{}], selection: { anchor: 0, head: 0 }, hasFocus: true, writes: 0, typed: noEdit };
            const exchange = new Exchange(box, { send: request => send(JSON.stringify(request)), showCarets() { }, setReadOnly() { } });
            const apply = ({ changes, formats }) => {
                for (const { index, deletedLength, text } of changes.toReversed()) {
                    box.text = box.text.slice(0, index) + text + box.text.slice(index + deletedLength);
                    box.keys = box.keys.slice(0, index).concat(new Array(text.length), box.keys.slice(index + deletedLength));
                }
                for (const { index, length, key, value } of formats) {
                    for (let at = index; at < index + length; at++) box.keys[at] = { ...box.keys[at], [key]: value };
                }
                box.length = box.text.length;
            };
            const edit = typed => {
                apply(typed);
                box.typed = composeEdits(box.typed, typed);
                exchange.update();
            };
            const { text, formats } = JSON.parse(first);
            apply({ changes: [{ index: 0, deletedLength: 0, text }], formats });
            return Object.assign(box, {
                take: () => [box.typed, box.typed = noEdit][0],
                write(patch, selection) {
                    apply(patch);
                    Object.assign(box, { selection, writes: box.writes + 1 });
                },
                call: (name, json) => exchange[name](...JSON.parse(json)),
                format: (index, length, key, value) => edit({ changes: [], formats: [{ index, length, key, value }] }),
                valuesOf: key => Array.from(box.keys, keys => keys?.[key] ?? '-').join(''),
                type(index, length, text) {
                    const caret = index + text.length, after = box.text.slice(0, index) + text + box.text.slice(index + length);
                    box.selection = { anchor: caret, head: caret };
                    edit({ changes: [findChange(box.text, after, caret)], formats: [] });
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
        _box = scripts.Get("create").Call(JsonSerializer.Serialize(_exchange.First, MessageJson.Default.Patch), send);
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

    public void Format(TextFormat format) =>
        _box.Get("format").Call([format.Index, format.Length, format.Key, format.Value ?? JsValue.Null]);

    /// <summary>The value of a key for each character and for the last newline, with a dash for none.</summary>
    public string ValuesOf(string key) => _box.Get("valuesOf").Call(key).AsString();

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
