using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Spectre.Console;

namespace Scuttlegen.Tool;

/// <summary>
/// Where a command writes. Its result goes to the output; progress and errors go to the other stream, so that the result can be piped.
/// Texts from logs and peers are never taken for markup, and their control characters are not sent to the terminal.
/// </summary>
/// <param name="output">Gets the result.</param>
/// <param name="error">Gets progress and errors.</param>
/// <param name="screen">Shows progress bars. Default: <paramref name="error"/>, if that is a terminal that can redraw them.</param>
internal sealed class Terminal(TextWriter output, TextWriter error, IAnsiConsole? screen = null)
{
    // The width of a table if nobody looks at it but another program: wide enough that no line is broken.
    private const int PipedWidth = 4096;
    private const int CellPadding = 3;
    private const int BufferSize = 32 * 1024;

    private readonly StringBuilder _buffer = new();
    private readonly Lock _gate = new();

    /// <summary>Writes help.</summary>
    public IAnsiConsole Console { get; } = Create(output);

    /// <summary>Takes a function, and calls it when nobody reads the output any more. By default it never does.</summary>
    public Action<Action> WatchOutput { get; init; } = static _ => { };

    /// <summary>How many columns the output has; <see langword="null"/> to ask the terminal.</summary>
    public int? Width { get; init; }

    /// <summary>How values are written as JSON, in one line.</summary>
    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        // The JSON goes to terminals and files, and never into a page. So quotation marks and letters stay readable.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Writes a line of the result. The line may wait in a buffer until <see cref="Flush"/>.</summary>
    public void WriteLine(string text)
    {
        lock (_gate)
        {
            AppendPlain(_buffer, text);
            _buffer.Append('\n');
            if (_buffer.Length >= BufferSize) FlushBuffer();
        }
    }

    /// <summary>Writes a value as one line of JSON.</summary>
    public void WriteJson<T>(T value) => WriteLine(JsonSerializer.Serialize(value, Json));

    /// <summary>Writes a table. If it is too wide, writes each cell in a line of its own, so that none is broken.</summary>
    /// <param name="columns">The headings. Numbers belong into columns whose heading begins with <c>#</c>; the sign is not shown.</param>
    /// <param name="rows">The rows.</param>
    public void WriteTable(string[] columns, IEnumerable<string[]> rows)
    {
        var console = Create(output);
        console.Profile.Width = Width ?? (console.Profile.Out.IsTerminal ? console.Profile.Width : PipedWidth);
        var cells = rows.Select(static row => Array.ConvertAll(row, ToPlain)).ToList();
        if (columns.Index().Sum(column => cells.Append(columns).Max(row => row[column.Index].GetCellWidth()) + CellPadding)
            > console.Profile.Width)
        {
            foreach (var row in cells) WriteRowAsList(columns, row);
            return;
        }

        var table = new Table { Border = TableBorder.None };
        foreach (var column in columns)
        {
            var header = new TableColumn(new Text(column.TrimStart('#'), new Style(decoration: Decoration.Bold))) { NoWrap = true };
            table.AddColumn(column.StartsWith('#') ? header.RightAligned() : header);
        }

        foreach (var row in cells) table.AddRow(row.Select(static cell => new Text(cell)));
        lock (_gate)
        {
            FlushBuffer();
            WriteOutput(() => console.Write(table));
        }
    }

    /// <summary>Writes a line for people beside the result.</summary>
    public void WriteNote(string text)
    {
        lock (_gate)
        {
            FlushBuffer();
            error.WriteLine(ToPlain(text));
        }
    }

    /// <summary>Writes what waits in the buffer.</summary>
    public void Flush()
    {
        lock (_gate) FlushBuffer();
    }

    /// <summary>Shows a progress bar while <paramref name="work"/> runs, if the user can see it.</summary>
    /// <param name="what">What is done, for example "Reading".</param>
    /// <param name="work">Gets a function that takes the share that is done, from 0 to 1. Until it calls that, the bar only pulses.</param>
    public Task<T> WithProgressAsync<T>(string what, Func<Action<double>, Task<T>> work)
    {
        if ((screen ?? FindScreen()) is not { } console) return work(static _ => { });
        return console.Progress().AutoClear(true).StartAsync(progress =>
        {
            var task = progress.AddTask(Markup.Escape(what), maxValue: 1).IsIndeterminate();
            return work(share => (task.IsIndeterminate, task.Value) = (false, share));
        });
    }

    /// <inheritdoc cref="WithProgressAsync{T}(string, Func{Action{double}, Task{T}})"/>
    public Task<T> WithProgressAsync<T>(string what, Func<Action<double>, T> work) =>
        WithProgressAsync(what, report => Task.FromResult(work(report)));

    /// <inheritdoc cref="WithProgressAsync{T}(string, Func{Action{double}, Task{T}})"/>
    public Task WithProgressAsync(string what, Func<Action<double>, Task> work) => WithProgressAsync(what, async report =>
    {
        await work(report).ConfigureAwait(false);
        return true;
    });

    /// <summary>Replaces control characters, which could move the cursor or hide other text.</summary>
    public static string ToPlain(string text)
    {
        if (!text.Any(IsUnsafe)) return text;
        var plain = new StringBuilder(text.Length);
        AppendPlain(plain, text);
        return plain.ToString();
    }

    private static void AppendPlain(StringBuilder plain, string text)
    {
        foreach (var character in text)
        {
            if (IsUnsafe(character)) plain.Append(CultureInfo.InvariantCulture, $"\\u{(int)character:x4}");
            else plain.Append(character);
        }
    }

    // Besides control characters, these are the ones that change the direction of the text around them.
    private static bool IsUnsafe(char character) =>
        (char.IsControl(character) && character != '\t') || character is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');

    private static IAnsiConsole Create(TextWriter writer)
    {
        var target = new AnsiConsoleOutput(writer);
        return AnsiConsole.Create(new AnsiConsoleSettings { Out = target, Ansi = target.IsTerminal ? AnsiSupport.Detect : AnsiSupport.No });
    }

    private static void WriteOutput(Action write)
    {
        try
        {
            write();
        }
        catch (IOException failure)
        {
            throw new IOException($"The output cannot be written: {failure.Message}", failure);
        }
    }

    private void WriteRowAsList(string[] columns, string[] row)
    {
        WriteLine(row[0]);
        foreach (var (heading, cell) in columns.Zip(row).Skip(1).Where(static pair => pair.Second.Length > 0))
            WriteLine(heading.Length == 0 ? $"  {cell}" : $"  {heading.TrimStart('#')}: {cell}");
    }

    private IAnsiConsole? FindScreen()
    {
        // A bar reads no keys. So it can also be shown while the input or the output is redirected.
        var settings = new AnsiConsoleSettings { Out = new AnsiConsoleOutput(error), Interactive = InteractionSupport.Yes };
        return AnsiConsole.Create(settings) is { Profile: { Out.IsTerminal: true, Capabilities.Ansi: true } } console ? console : null;
    }

    private void FlushBuffer()
    {
        if (_buffer.Length == 0) return;

        // Empty the buffer first. If the output fails, reporting that must not write the same text again.
        var text = _buffer.ToString();
        _buffer.Clear();
        WriteOutput(() =>
        {
            output.Write(text);
            output.Flush();
        });
    }
}
