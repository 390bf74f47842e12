using System.Collections.Concurrent;
using System.Data.Common;
using System.Reflection;
using System.Text;
using System.Text.Json;

namespace Scuttlegen.Rooms;

/// <summary>
/// The actions of one run of a decision, and the parameters that its handlers have sent to the database. Some failures can be the fault of
/// either an action or a handler. They count as refused data only if the value that cannot be stored is found in an action.
/// </summary>
internal sealed class SentValues
{
    // An entry of PostgreSQL's indexes holds about 2,700 bytes, for all of its columns.
    private const int LeastActionBytes = 700, MostOwnBytes = 2000;

    private static readonly AsyncLocal<SentValues?> Running = new();

    private readonly ConcurrentQueue<object?> _actions = [], _parameters = [];
    private readonly ConcurrentQueue<DbParameter> _texts = [];

    public static void NoteAction(object? action) => Running.Value?._actions.Enqueue(action);

    public void NoteCommand(DbCommand command)
    {
        foreach (DbParameter parameter in command.Parameters)
        {
            _parameters.Enqueue(parameter.Value);
            if (parameter.Value is string) _texts.Enqueue(parameter);
        }
    }

    public async Task<T> RecordAsync<T>(Func<Task<T>> handlers)
    {
        Running.Value = this;
        return await handlers().ConfigureAwait(false);
    }

    /// <summary>Finds the provider's exception, if a value of an action can never be stored.</summary>
    public DbException? FindRefusal(Exception? failure) => failure is null || DatabaseErrors.IsOwn(failure) ? null
        : IsCausedByAction(failure) ? failure as DbException ?? new RefusedValueException(failure)
        : FindRefusal(failure.InnerException);

    // Drivers refuse values with general exceptions, which have no codes.
    private bool IsCausedByAction(Exception failure)
    {
        var (sent, given) = (Flatten(_parameters), Flatten(_actions));
        return (failure.Source, failure) switch
        {
            ("Microsoft.Data.Sqlite", InvalidOperationException) or (_, DbException { SqlState: "42S22" }) =>
                sent.OfType<double>().Intersect(given.OfType<double>())
                    .Any(number => !double.IsFinite(number) && Says(double.IsNaN(number) ? "'NaN'" : "'Infinity'")),
            ("Npgsql", ArgumentException) when Says("DateTimeOffset with Offset=") =>
                sent.OfType<DateTimeOffset>().Any(time => time.Offset != default && given.OfType<DateTimeOffset>().Any(time.EqualsExact)),
            ("Npgsql", ArgumentException) =>
                sent.OfType<DateTime>().Where(time => Says($"DateTime with Kind={time.Kind}")).ToList() is [_, ..] times
                && times.TrueForAll(time => given.OfType<DateTime>().Any(other => other == time && other.Kind == time.Kind)),
            (_, DbException { SqlState: "54000" }) => IsFromIndex(failure) && AreLongByAction(sent, [.. given.OfType<string>()]),
            (_, DbException { SqlState: "22P02" }) => _texts.Where(IsForJson).Select(static each => each.Value).OfType<string>()
                .Any(text => !IsJson(text) && given.OfType<string>().Any(other => other.Trim() == text.Trim())),
            _ => false,
        };

        bool Says(string text) => failure.Message.Contains(text, StringComparison.OrdinalIgnoreCase);
    }

    private static bool IsForJson(DbParameter parameter) =>
        parameter.GetType().GetProperty("DataTypeName")?.GetValue(parameter) is "json" or "jsonb";

    private static bool IsJson(string text)
    {
        try
        {
            var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(text), new JsonReaderOptions { MaxDepth = int.MaxValue });
            return reader.Read() && reader.TrySkip() && !reader.Read();
        }
        catch (JsonException)
        {
            return false;
        }
    }

    /// <summary>PostgreSQL has one code for many limits, and translates its messages. The name of its function tells them apart.</summary>
    private static bool IsFromIndex(Exception failure) => failure.GetType().GetProperty("Routine")?.GetValue(failure)
        is "_bt_check_third_page" or "index_form_tuple" or "index_form_tuple_context" or "GinFormTuple";

    /// <summary>A handler may trim or cut a text, change its case, spaces or punctuation, or add a little to it.</summary>
    private static bool AreLongByAction(IEnumerable<object> sent, List<string> given)
    {
        var sizes = sent.OfType<string>().Distinct().Select(text => (All: Encoding.UTF8.GetByteCount(text), Given: Shared(text))).ToList();
        return sizes.Sum(static size => size.Given) >= LeastActionBytes
            && sizes.TrueForAll(static size => size.All - size.Given <= MostOwnBytes);

        int Shared(string text) => given.Select(static part => part.Trim()).Distinct().Sum(part => Encoding.UTF8.GetByteCount(
            text.Contains(part, StringComparison.OrdinalIgnoreCase) ? part
            : part.Contains(text, StringComparison.OrdinalIgnoreCase) ? text
            : LettersOf(part).Any() && LettersOf(part).SequenceEqual(LettersOf(text)) ? text
            : ""));

        static IEnumerable<char> LettersOf(string text) => text.Where(char.IsLetterOrDigit).Select(char.ToUpperInvariant);
    }

    /// <summary>Finds the numbers, times and texts within objects. It reads fields, so it runs no code of the application.</summary>
    private static IEnumerable<object> Flatten(IEnumerable<object?> roots)
    {
        const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        var (left, seen) = (new Stack<object?>(roots), new HashSet<object>(ReferenceEqualityComparer.Instance));
        while (left.TryPop(out var value))
        {
            if (value is null or Delegate or MemberInfo or Pointer || !seen.Add(value)) continue;
            if (value is string or double or DateTime or DateTimeOffset) yield return value;
            else if (value is float number) yield return (double)number;
            else if (value is byte[] bytes) yield return Encoding.ASCII.GetString(bytes);
            else if (value is Array items) foreach (var item in items) left.Push(item);
            else
            {
                for (var type = value.GetType(); type is { IsPrimitive: false }; type = type.BaseType)
                    foreach (var field in type.GetFields(Declared)) left.Push(field.GetValue(value));
            }
        }
    }

    private sealed class RefusedValueException(Exception cause) : DbException(cause.Message, cause);
}
