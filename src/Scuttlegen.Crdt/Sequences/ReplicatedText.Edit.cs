using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

public sealed partial class ReplicatedText
{
    /// <summary>
    /// A text edit to put into an action. It holds the text to insert with its neighbours, and the characters to delete.
    /// <see cref="PrepareReplace"/> and the other <c>Prepare</c> methods create it, and <c>Apply</c> applies it.
    /// </summary>
    [DebuggerDisplay("\"{Text}\", {Deleted.Length} runs deleted")]
    public sealed partial class Edit : IEquatable<Edit>, ICborCodec<Edit>
    {
        internal const int FixedItems = 3;

        internal Edit(string text, Insertion insertion, IdRun[] deleted)
        {
            Text = text;
            Insertion = insertion;
            Deleted = deleted;
        }

        /// <summary>The text to insert; empty if the edit inserts nothing.</summary>
        public string Text { get; }

        /// <summary>How many characters are to be deleted.</summary>
        public long DeletedCount => Deleted.Sum(static run => (long)run.Count);

        /// <summary>Whether the edit changes nothing.</summary>
        public bool IsEmpty => Text.Length == 0 && Deleted.Length == 0;

        internal Insertion Insertion { get; }

        internal IdRun[] Deleted { get; }

        internal RejectedInsertion IfRejected => new(Insertion, TextSlice.CountOf(Text));

        /// <summary>How many items tell where to insert.</summary>
        internal int PlaceItems => Text.Length == 0 ? 0 : Insertion.ItemCount;

        /// <summary>Whether both insert the same text at the same place, and delete the same characters.</summary>
        public bool Equals([NotNullWhen(true)] Edit? other) =>
            other is not null && Text == other.Text && Insertion == other.Insertion && Deleted.AsSpan().SequenceEqual(other.Deleted);

        /// <inheritdoc/>
        public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as Edit);

        /// <inheritdoc/>
        public override int GetHashCode() => HashCode.Combine(string.GetHashCode(Text, StringComparison.Ordinal), Deleted.Length);

        /// <inheritdoc/>
        public static int GetMaxSize(Edit value)
        {
            ArgumentNullException.ThrowIfNull(value);
            return checked(1 + value.Ids().GetMaxSourcesSize() + IdRun.GetMaxSize(value.Deleted) + 5 + (3 * value.Text.Length) + (2 * IdWriter.MaxIdSize));
        }

        /// <summary>
        /// Writes <c>[[source*], [(source, sequence, n, count)*], text]</c>: the sources that the edit refers to, the runs to delete in
        /// text order, and the text to insert. If that text is not empty, its position follows: the parent of a left child, or the parent
        /// and right origin of a right child. Each is <c>[source, sequence, n]</c>, or <c>null</c> for the start or the end.
        /// </summary>
        /// <inheritdoc/>
        public static void Write(ref CborWriter writer, Edit value)
        {
            ArgumentNullException.ThrowIfNull(value);
            if (RejectedEdits.IsCollecting) value.IfRejected.Report(isShort: false);
            var ids = value.Ids();
            writer.WriteArrayHeader(FixedItems + value.PlaceItems);
            ids.WriteSources(ref writer);
            value.WriteChange(ref writer, ids);
        }

        /// <inheritdoc/>
        public static Edit Read(ref CborReader reader)
        {
            var start = reader.Position;
            var items = reader.ReadArrayHeader();
            if (items is < FixedItems or > FixedItems + 2) Refuse.OutOfRange(start, $"An edit has 3 to 5 items, not {items}");
            reader.Enter();
            return ReadChange(ref reader, IdReader.ReadSources(ref reader), items - FixedItems, start);
        }

        /// <summary>Writes what follows the sources.</summary>
        internal void WriteChange(ref CborWriter writer, IdWriter ids)
        {
            IdRun.Write(ref writer, Deleted, ids);
            writer.WriteString(Text);
            if (Text.Length > 0) Insertion.Write(ref writer, ids);
        }

        /// <summary>Reads what <see cref="WriteChange"/> writes, and leaves the array around it.</summary>
        internal static Edit ReadChange(ref CborReader reader, IdReader ids, int placeItems, int start)
        {
            var deleted = IdRun.Read(ref reader, ids);
            var textStart = reader.Position;
            var text = reader.ReadString();
            if (text.Length == 0 != (placeItems == 0)) Refuse.NotAllowed(textStart, "A text needs a place, and a place a text");
            var insertion = placeItems == 0 ? default : Insertion.Read(ref reader, ids, placeItems);
            reader.Leave();
            ids.RequireAllUsed(start);
            return new Edit(text, insertion, deleted);
        }

        /// <summary>Whether both insert the same text at the same place, and delete the same characters.</summary>
        public static bool operator ==(Edit? left, Edit? right) => left is null ? right is null : left.Equals(right);

        /// <summary>Whether they differ in text, place or deleted characters.</summary>
        public static bool operator !=(Edit? left, Edit? right) => !(left == right);

        internal IdWriter Ids()
        {
            var ids = new IdWriter();
            Insertion.Note(ids);
            foreach (var run in Deleted) ids.Add(run.First);
            ids.Seal();
            return ids;
        }
    }
}
