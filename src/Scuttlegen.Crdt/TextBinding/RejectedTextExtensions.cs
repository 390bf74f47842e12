using System.Text;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Sync;

namespace Scuttlegen.Crdt;

/// <summary>Gives users back the text that they have typed in vain.</summary>
public static class RejectedTextExtensions
{
    /// <summary>
    /// Joins the insertions of rejected edits into passages that the user can copy. Each key stroke is an update of its own. Characters
    /// that were typed next to each other form one passage, without those that the user deleted again.
    /// </summary>
    /// <param name="rejected">The updates, such as <see cref="SyncStatus.Rejected"/>. Those of other types are skipped.</param>
    /// <param name="editOf">Returns the edit of an action; <see langword="null"/> to skip the action.</param>
    /// <typeparam name="TAction">The action that holds edits. Its reducer applies them with <c>Apply(edit, context)</c>.</typeparam>
    /// <returns>The passages, in the order in which they were begun. None is empty.</returns>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    public static IReadOnlyList<string> JoinText<TAction>(
        this IEnumerable<RejectedUpdate> rejected, Func<TAction, ReplicatedText.Edit?> editOf)
    {
        ArgumentNullException.ThrowIfNull(rejected);
        ArgumentNullException.ThrowIfNull(editOf);
        var passages = new Passages();
        foreach (var update in rejected.Select(static one => one.Update).OrderBy(static update => update.Stamp))
        {
            foreach (var (part, action) in update.GetParts().Select(static part => part.Action).Index())
            {
                if (action is TAction typed && editOf(typed) is { } edit)
                    passages.Apply(edit, new Dot(update.Source, update.Sequence, (uint)part * Dot.NumbersPerPart));
            }
        }

        return passages.ToTexts();
    }

    /// <summary>Lists of characters. A deleted character stays as <see langword="null"/>, because later edits may refer to it.</summary>
    private sealed class Passages
    {
        private readonly List<LinkedList<Rune?>> _passages = [];
        private readonly Dictionary<Dot, LinkedListNode<Rune?>> _characters = [];

        // The parts of a long paste all name the same place, and follow each other.
        private (Insertion Place, LinkedListNode<Rune?> End)? _last;

        public void Apply(ReplicatedText.Edit edit, Dot dot)
        {
            if (edit.Text.Length > 0) Insert(edit, dot);
            foreach (var (first, count) in edit.Deleted)
            {
                for (var i = 0; i < count; i++) Find(first.Plus(i))?.Value = null;
            }
        }

        public List<string> ToTexts() => [.. _passages.Select(static passage => string.Concat(passage)).Where(static text => text != "")];

        private void Insert(ReplicatedText.Edit edit, Dot dot)
        {
            var place = edit.Insertion;
            var previous = _last?.Place == place ? _last.Value.End : Find(place.Left) ?? Find(place.Right)?.Previous ?? Begin();
            foreach (var rune in edit.Text.EnumerateRunes())
            {
                _characters[dot] = previous = previous.List!.AddAfter(previous, rune);
                dot = dot with { N = dot.N + 1 };
            }

            _last = (place, previous);
        }

        /// <summary>A passage begins with an empty place, so each of its characters has one before it.</summary>
        private LinkedListNode<Rune?> Begin()
        {
            _passages.Add([]);
            return _passages[^1].AddFirst(value: null);
        }

        private LinkedListNode<Rune?>? Find(Id id) => id.IsNone ? null : _characters.GetValueOrDefault(id.Dot);
    }
}
