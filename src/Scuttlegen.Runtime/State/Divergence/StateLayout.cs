namespace Scuttlegen;

/// <summary>
/// The type of a state or of a part of it, with the names of its members. Encoded states hold no names, so this layout gives each part its
/// name. It is read from the store's contract (<see cref="Runtime.ReplayTable{TState}.Contract"/>).
/// </summary>
internal sealed class StateLayout
{
    private const string Prefix = "\n  canonical ";
    private const string Union = "union";

    // The records that other parts of the layout refer to by name.
    private readonly Dictionary<string, StateLayout> _records;

    private StateLayout(Dictionary<string, StateLayout> records, string typeName) => (_records, TypeName) = (records, typeName);

    /// <summary>The name of a scalar such as <c>int32</c>, of a collection such as <c>map</c>, or of a record.</summary>
    public string TypeName { get; }

    /// <summary>Whether only the type's own codec knows what its bytes mean.</summary>
    public bool HasCodec => TypeName == "codec";

    /// <summary>Whether the type is a union. Its value is the index of a case, followed by the case. The cases are its parts.</summary>
    public bool IsUnion { get; private init; }

    /// <summary>The members of a record with their names, the type of a list's items, or the types of a map's keys and values.</summary>
    private IReadOnlyList<(string? Name, StateLayout Type)> Parts { get; init; } = [];

    /// <summary>Whether this is only the name of a record that is described elsewhere in the layout.</summary>
    private bool IsReference { get; init; }

    /// <summary>Reads the layout of the state from a contract text; <see langword="null"/> if the text has none.</summary>
    public static StateLayout? Of(string contract)
    {
        var start = contract.IndexOf(Prefix, StringComparison.Ordinal);
        if (start < 0) return null;
        var line = contract.AsSpan(start + Prefix.Length);
        var end = line.IndexOf('\n');
        return new Parser(end < 0 ? line : line[..end]).Read();
    }

    /// <summary>
    /// The name and type of the member or item at a position. Both are <see langword="null"/> if they are not known. A type with a single
    /// unnamed part, such as a list, has that part at every position.
    /// </summary>
    public (string? Name, StateLayout? Type) PartAt(int index) =>
        Parts is [(null, var item)] ? (null, item.Resolve())
        : index < Parts.Count ? (Parts[index].Name, Parts[index].Type.Resolve())
        : default;

    private StateLayout Resolve() => IsReference ? _records.GetValueOrDefault(TypeName, this) : this;

    /// <summary>
    /// Reads a layout such as <c>Shop.Cart[Line:Shop.Line[Name:text?], Last:^Shop.Line, Stock:map{text:int32}, Pay:union
    /// Shop.Pay(Shop.Cash[] | Shop.Card[])]</c>. Here <c>^Shop.Line</c> refers to the record that was described before.
    /// </summary>
    private ref struct Parser(ReadOnlySpan<char> text)
    {
        private readonly ReadOnlySpan<char> _text = text;
        private readonly Dictionary<string, StateLayout> _records = new(StringComparer.Ordinal);
        private int _position = 0;

        private readonly char Current => _position < _text.Length ? _text[_position] : '\0';

        public StateLayout Read()
        {
            var isReference = TrySkip('^');
            var word = ReadWord();
            var isUnion = word == Union && TrySkip(' ');
            if (isUnion) word = ReadWord();
            var type = Current is '[' or '{' or '('
                ? new StateLayout(_records, word) { IsUnion = isUnion, Parts = ReadParts(hasNames: word != "map") }
                : new StateLayout(_records, word) { IsReference = isReference };

            // Skip the marks of nullable types. In the encoded state, null has a byte of its own, so it can be recognised without them.
            while (Current == '?') _position++;

            // Remember unions and records with members, because later parts of the layout may refer to them by name.
            var hasNamedParts = type.Parts is [(not null, _), ..];
            if (isUnion || hasNamedParts) _records.TryAdd(word, type);
            return type;
        }

        private List<(string? Name, StateLayout Type)> ReadParts(bool hasNames)
        {
            var parts = new List<(string?, StateLayout)>();
            _position++;
            while (Current is not (']' or '}' or ')' or '\0'))
            {
                // A name ends with a colon. Without a colon, this word belongs to the type, so go back and read it again.
                var start = _position;
                string? name = ReadWord();
                if (!hasNames || name.Length == 0 || !TrySkip(':')) (name, _position) = (null, start);
                parts.Add((name, Read()));

                // A separator or a closing bracket must follow; the colon separates a map's key type from its value type. At any other
                // character, which a later version of the generator may write, stop reading. The remaining parts then stay without names.
                if (Current is not (' ' or ',' or '|' or ':' or ']' or '}' or ')')) _position = _text.Length;
                while (Current is ' ' or ',' or '|' or ':') _position++;
            }

            _position++;
            return parts;
        }

        /// <summary>Reads a name with its type arguments.</summary>
        private string ReadWord()
        {
            var (start, open) = (_position, 0);
            for (; _position < _text.Length; _position++)
            {
                if (Current == '<') open++;
                else if (Current == '>') open--;
                else if (open == 0 && "[]{}(),|:?=^ ".Contains(Current)) break;
            }

            return _text[start.._position].ToString();
        }

        private bool TrySkip(char expected)
        {
            if (Current != expected) return false;
            _position++;
            return true;
        }
    }
}
