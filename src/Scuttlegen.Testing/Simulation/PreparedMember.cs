using System.Collections;
using System.Reflection;
using Scuttlegen.Crdt;

namespace Scuttlegen.Testing;

/// <summary>A member of a random action whose value comes from a CRDT: an observation, an edit, an anchor or a node.</summary>
/// <param name="Type">The member's type.</param>
/// <param name="Seed">Determines the positions, and the kind of edit.</param>
/// <param name="Items">Two random elements or keys, if the type is generic.</param>
internal sealed record PreparedMember(Type Type, int Seed, object[] Items)
{
    private static readonly string[] Words = ["a", "bc", "def ", "\n"];
    private static readonly string[] Formats = ["bold", "italic", "comment:1"];

    /// <summary>The peer that dispatches the action.</summary>
    public Source Author { get; init; }

    private object Empty => Type == typeof(TextMarks.Edit) || Type == typeof(SequenceAnchor)
        ? ReplicatedText.Empty
        : (Type.IsGenericType ? Type.DeclaringType!.MakeGenericType(Type.GenericTypeArguments) : Type.DeclaringType ?? typeof(EWFlag))
            .GetProperty(nameof(Empty))!.GetValue(null)!;

    public static bool IsNeededFor(Type type) => type.Assembly == typeof(Dot).Assembly && type.Name
        is "Edit" or "ShortEdit" or "Removal" or "Observation" or nameof(ObservedDots) or nameof(SequenceAnchor) or nameof(TreeNodeId);

    /// <summary>A value that changes as little as its type allows.</summary>
    public object Neutral() => Type == typeof(TreeNodeId) ? TreeNodeId.Root : Propose(Empty, Items, isNeutral: true).First();

    /// <summary>A value that is valid for every CRDT, also for one that the action creates.</summary>
    public object FromEmpty() => Propose(Empty, Items).First();

    /// <summary>The values that an object of the state offers for this member, if any.</summary>
    /// <param name="crdt">The object.</param>
    /// <param name="named">The action's other values. They are tried first as elements and keys.</param>
    /// <param name="isNeutral">Whether edits are empty.</param>
    public IEnumerable<object> Propose(object crdt, object[] named, bool isNeutral = false)
    {
        if (crdt.GetType().Assembly != Type.Assembly) return [];
        var random = new Random(Seed);
        var edit = crdt is ReplicatedText text ? EditText(text, random, isNeutral)
            : !StateParts.Is(crdt, typeof(ReplicatedList<>)) ? null
            : typeof(PreparedMember).GetMethod(nameof(EditList))!.MakeGenericMethod(crdt.GetType().GenericTypeArguments)
                .Invoke(this, [crdt, random, isNeutral]);
        if (edit is not null) return [edit];
        var methods = crdt.GetType().GetMethods().Where(method => method.Name == "Observe" && method.ReturnType == Type);
        return methods.OrderBy(static method => method.GetParameters().Length).ToArray() is [_, ..] overloads
            ? Observe(crdt, overloads[random.Next(overloads.Length)], named, random)
            : [];
    }

    public object? EditList<T>(ReplicatedList<T> list, Random random, bool isNeutral)
        where T : notnull
    {
        if (Type == typeof(SequenceAnchor)) return list.AnchorAt(random.Next(list.Count + 1));
        if (Type != typeof(ReplicatedList<T>.Edit)) return null;
        var index = random.Next(list.Count);
        return random.Next(4) switch
        {
            0 when list.Count > 0 => list.PrepareRemove(index),
            1 when list.Count > 1 => list.PrepareMove(index, (index + random.Next(1, list.Count)) % list.Count),
            _ => list.PrepareInsert(random.Next(list.Count + 1), [.. Items.Cast<T>().Take(isNeutral ? 0 : random.Next(1, 3))]),
        };
    }

    private object? EditText(ReplicatedText text, Random random, bool isNeutral)
    {
        var shown = text.ToString();
        int[] gaps = [.. Enumerable.Range(0, shown.Length).Where(index => !char.IsLowSurrogate(shown[index])), shown.Length];
        var first = random.Next(gaps.Length);
        var (start, length) = (gaps[first], gaps[Math.Min(first + random.Next(1, 4), gaps.Length - 1)] - gaps[first]);
        if (Type == typeof(SequenceAnchor)) return text.AnchorAt(start);
        if (Type == typeof(TextMarks.Edit))
        {
            // At the end there is only the last line's newline to format.
            TextFormat format = length > 0
                ? new(start, length, Formats[random.Next(Formats.Length)], "true")
                : new(start, 1, "block", isNeutral ? "quote" : "h1");
            return TextMarks.Empty.PrepareEdits(text, [], [format]) is [var pair, ..] ? pair.Marks : null;
        }

        if (Type.DeclaringType != typeof(ReplicatedText)) return null;
        var word = isNeutral ? "" : Words[random.Next(Words.Length)];
        var edit = random.Next(4) switch
        {
            0 when length > 0 => text.PrepareDelete(start, length),
            1 => text.PrepareReplace(start, length, word),
            _ => text.PrepareInsert(start, word),
        };
        return Type == typeof(ReplicatedText.Edit) ? edit : edit.ShortFor(Author);
    }

    private static IEnumerable<object> Observe(object crdt, MethodInfo observe, object[] named, Random random)
    {
        var entries = Shuffle(crdt, random);
        IEnumerable<object?[]> calls = observe.GetParameters() switch
        {
            [] => [[]],
            [var key] => named.Where(key.ParameterType.IsInstanceOfType).Concat(entries.Take(1).Select(KeyOf)).Select(key => new[] { key }),
            _ => entries.Take(1).Select(pair => new[] { KeyOf(pair), Shuffle(StateParts.Read(pair, "Value")!, random)[0] }),
        };
        return calls.Select(arguments => observe.Invoke(crdt, arguments)!);

        static object KeyOf(object entry) => StateParts.IsPair(entry) ? StateParts.Read(entry, "Key")! : entry;
    }

    private static object[] Shuffle(object crdt, Random random)
    {
        var items = (crdt as IEnumerable)?.Cast<object>().ToArray() ?? [];
        random.Shuffle(items);
        return items;
    }
}
