using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Marks;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

public sealed partial class TextMarks
{
    /// <summary>
    /// New marks, to put into an action beside a text edit. They may stick to the characters which that edit inserts.
    /// <see cref="PrepareEdits"/> creates both, and <c>Apply</c> applies this one.
    /// </summary>
    [DebuggerDisplay("{Marks.Length} marks")]
    public sealed partial class Edit : IEquatable<Edit>, ICborCodec<Edit>
    {
        internal Edit(PreparedMark[] marks) => Marks = marks;

        internal PreparedMark[] Marks { get; }

        /// <summary>Whether both have the same marks in the same order.</summary>
        public bool Equals([NotNullWhen(true)] Edit? other) => other is not null && Marks.AsSpan().SequenceEqual(other.Marks);

        /// <inheritdoc/>
        public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as Edit);

        /// <inheritdoc/>
        public override int GetHashCode() => Marks.Length;

        /// <inheritdoc/>
        public static int GetMaxSize(Edit value)
        {
            ArgumentNullException.ThrowIfNull(value);
            return checked(value.Tables().GetMaxSize() + (value.Marks.Length * (1 + MarkTables.MaxExtentSize + 5)));
        }

        /// <summary>
        /// Writes <c>[[source*], [(key, value or null)*], [mark*]]</c>. A mark is <c>[start, end, index of key and value]</c>. Anchors are
        /// written as in <see cref="TextMarks"/>. Besides, 3 or 4 and an offset are before or after a character of the same action.
        /// </summary>
        /// <inheritdoc/>
        public static void Write(ref CborWriter writer, Edit value)
        {
            ArgumentNullException.ThrowIfNull(value);
            var tables = value.Tables();
            tables.Write(ref writer, value.Marks.Length);
            foreach (var (extent, style) in value.Marks)
            {
                writer.WriteArrayHeader(MarkTables.ItemsOf(extent) + 1);
                tables.Write(ref writer, extent);
                tables.Write(ref writer, style);
            }
        }

        /// <inheritdoc/>
        public static Edit Read(ref CborReader reader)
        {
            var (tables, marks) = (MarkTables.Read(ref reader, out var count), new List<PreparedMark>());
            for (; count > 0; count--)
            {
                var (start, items) = (reader.Position, reader.ReadArrayHeader());
                var extent = tables.ReadExtent(ref reader, allowsNew: true);
                if (items != MarkTables.ItemsOf(extent) + 1) Refuse.OutOfRange(start, $"This mark cannot have {items} items");
                marks.Add(new PreparedMark(extent, tables.ReadStyle(ref reader)));
            }

            tables.EndReading(ref reader);
            return new Edit([.. marks]);
        }

        /// <summary>Whether both have the same marks in the same order.</summary>
        public static bool operator ==(Edit? left, Edit? right) => left is null ? right is null : left.Equals(right);

        /// <summary>Whether they differ in a mark.</summary>
        public static bool operator !=(Edit? left, Edit? right) => !(left == right);

        private MarkTables Tables()
        {
            var (sources, styles) = (new HashSet<Source>(), new HashSet<Style>());
            foreach (var (extent, style) in Marks)
            {
                MarkTables.Note(sources, extent);
                styles.Add(style);
            }

            return MarkTables.Of(sources, styles);
        }
    }
}
