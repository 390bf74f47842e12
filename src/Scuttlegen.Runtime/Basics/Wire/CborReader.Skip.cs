using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

public ref partial struct CborReader
{
    /// <summary>Skips the next value, whatever its type. Checks that it is deterministic CBOR.</summary>
    /// <returns>The value's bytes, as a span over the reader's own buffer.</returns>
    public ReadOnlySpan<byte> SkipValue()
    {
        var start = _position;
        var initial = PeekByte();
        switch (initial >> 5)
        {
            case CborMajorType.UnsignedInteger:
            case CborMajorType.NegativeInteger:
                ReadArgument();
                break;
            case CborMajorType.ByteString:
                Take(ReadArgument(), start);
                break;
            case CborMajorType.TextString:
                // Reading the string checks that it is valid UTF-8.
                ReadString();
                break;
            case CborMajorType.Array:
                var count = ReadArrayHeader();
                Enter();
                for (; count > 0; count--) SkipValue();
                Leave();
                break;
            case CborMajorType.Map:
                SkipMap();
                break;
            case CborMajorType.Tag:
                ReadArgument();
                CheckDepth(start);
                Enter();
                SkipValue();
                Leave();
                break;
            default:
                SkipSimple(initial);
                break;
        }

        return _buffer[start.._position];
    }

    /// <summary>
    /// Skips the last <paramref name="count"/> members of an array: those that a later version of the type or message has appended. Does
    /// nothing if the count is 0 or negative.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void SkipValues(int count)
    {
        if (count < 0) LacksMembers = true;
        for (; count > 0; count--)
        {
            SkipValue();
            HasSkippedMembers = true;
        }
    }

    /// <summary>Skips everything up to the end, without reading it.</summary>
    internal void SkipRest() => _position = _buffer.Length;

    private void SkipMap()
    {
        var pairs = ReadMapHeader();
        Enter();
        ReadOnlySpan<byte> previousKey = default;
        for (var pair = 0; pair < pairs; pair++)
        {
            var keyStart = _position;
            var key = SkipValue();
            if (pair > 0 && previousKey.SequenceCompareTo(key) >= 0)
            {
                throw new WireFormatException(
                    WireFormatError.NotAllowed, keyStart, "A map's keys are not in strictly ascending bytewise order");
            }

            previousKey = key;
            SkipValue();
        }

        Leave();
    }

    private void SkipSimple(byte initial)
    {
        switch (initial)
        {
            case CborInitialByte.False or CborInitialByte.True or CborInitialByte.Null:
                _position++;
                break;
            case CborInitialByte.Half or CborInitialByte.Single or CborInitialByte.Double:
                ReadDouble();
                break;
            default:
                throw new WireFormatException(
                    WireFormatError.NotAllowed, _position, $"The simple value 0x{initial:x2} is not used in this protocol");
        }
    }
}
