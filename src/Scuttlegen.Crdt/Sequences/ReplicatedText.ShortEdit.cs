using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

public sealed partial class ReplicatedText
{
    /// <summary>
    /// A smaller encoding of an <see cref="Edit"/>, for actions. It leaves out the author's peer id, which the update already has.
    /// <see cref="Edit.ShortFor"/> creates it. In the reducer, <see cref="By"/> restores the edit:
    /// <code>
    /// store.Dispatch(state => new Edited(state.Text.PrepareInsert(index, "word").ShortFor(store.Source)));
    /// …
    /// state with { Text = state.Text.Apply(action.Edit, context) }
    /// </code>
    /// </summary>
    /// <remarks>
    /// A typed character takes about 30 bytes instead of 60, if it is typed within text of the same author. Next to text of other authors,
    /// the edit names their sources in full, at 42 bytes each.
    /// </remarks>
    [DebuggerDisplay("\"{Text}\", {DeletedCount} deleted")]
    public sealed partial class ShortEdit : IEquatable<ShortEdit>, ICborCodec<ShortEdit>
    {
        private const int FixedItems = Edit.FixedItems + 1;

        // The author's peer id and the id that is all zeros have changed places in it.
        private readonly Edit _edit;

        internal ShortEdit(Edit edit) => _edit = edit;

        /// <summary>The text to insert; empty if the edit inserts nothing.</summary>
        public string Text => _edit.Text;

        /// <summary>How many characters are to be deleted.</summary>
        public long DeletedCount => _edit.DeletedCount;

        /// <summary>Whether the edit changes nothing.</summary>
        public bool IsEmpty => _edit.IsEmpty;

        /// <summary>Restores the full edit.</summary>
        /// <param name="author">The author of the action, under any of its incarnations: <c>context.Source</c>.</param>
        public Edit By(Source author) => _edit.WithSwapped(author.Peer);

        /// <summary>Whether both make the same change, if they have the same author.</summary>
        public bool Equals([NotNullWhen(true)] ShortEdit? other) => other is not null && _edit.Equals(other._edit);

        /// <inheritdoc/>
        public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ShortEdit);

        /// <inheritdoc/>
        public override int GetHashCode() => _edit.GetHashCode();

        /// <inheritdoc/>
        public static int GetMaxSize(ShortEdit value)
        {
            ArgumentNullException.ThrowIfNull(value);
            return checked(5 + Edit.GetMaxSize(value._edit));
        }

        /// <summary>
        /// Writes <c>[[incarnation*], [source*], [(source, sequence, n, count)*], text]</c>, and then the place as an <see cref="Edit"/>
        /// does. The incarnations are those of the author. A source is an index in both lists together.
        /// The author's peer id in the second list stands for the peer whose id is all zeros.
        /// </summary>
        /// <inheritdoc/>
        public static void Write(ref CborWriter writer, ShortEdit value)
        {
            ArgumentNullException.ThrowIfNull(value);
            if (RejectedEdits.IsCollecting) value._edit.IfRejected.Report(isShort: true);
            var ids = value._edit.Ids();
            writer.WriteArrayHeader(FixedItems + value._edit.PlaceItems);
            ids.WriteSourcesOfAuthor(ref writer);
            value._edit.WriteChange(ref writer, ids);
        }

        /// <inheritdoc/>
        public static ShortEdit Read(ref CborReader reader)
        {
            var start = reader.Position;
            var items = reader.ReadArrayHeader();
            if (items is < FixedItems or > FixedItems + 2) Refuse.OutOfRange(start, $"A short edit has 4 to 6 items, not {items}");
            reader.Enter();
            return new ShortEdit(Edit.ReadChange(ref reader, IdReader.ReadSourcesOfAuthor(ref reader), items - FixedItems, start));
        }

        /// <summary>Whether both make the same change, if they have the same author.</summary>
        public static bool operator ==(ShortEdit? left, ShortEdit? right) => left is null ? right is null : left.Equals(right);

        /// <summary>Whether they differ in text, place or deleted characters.</summary>
        public static bool operator !=(ShortEdit? left, ShortEdit? right) => !(left == right);
    }

    public sealed partial class Edit
    {
        /// <summary>The same edit in fewer bytes, for an action that this peer writes.</summary>
        /// <param name="author">The author of the action: <c>store.Source</c>.</param>
        public ShortEdit ShortFor(Source author) => new(WithSwapped(author.Peer));

        /// <summary>The same edit, in which a peer and the one whose id is all zeros have changed places.</summary>
        /// <remarks>Doing it again gives the first edit. Different characters stay different, whatever the edit names.</remarks>
        internal Edit WithSwapped(PeerId peer) =>
            new(Text, Insertion.WithSwapped(peer), [.. Deleted.Select(run => run with { First = run.First.WithSwapped(peer) })]);
    }
}
