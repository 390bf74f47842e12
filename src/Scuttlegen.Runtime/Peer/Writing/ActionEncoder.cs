using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Encodes dispatched actions.</summary>
/// <param name="table">The store's codecs.</param>
internal sealed class ActionEncoder<TState>(ReplayTable<TState> table)
{
    // The buffer may grow beyond this size for a large action. The next small action replaces it with a smaller one.
    private const int MaxIdleScratchBytes = 64 * 1024;

    private readonly ReadBackCheck _check = new();
    private byte[] _scratch = new byte[256];

    // Encodes the decoded copy of an action.
    private ActionEncoder<TState>? _ofCopies;

    /// <inheritdoc cref="ReadBackCheck.IsTrial"/>
    public bool IsTrial
    {
        get => _check.IsTrial;
        set => _check.IsTrial = value;
    }

    /// <summary>Whether new actions must hold no value that would harm their readers, such as a missing array or a local time.</summary>
    public bool RefusesHarmfulValues { get; init; }

    /// <summary>Encodes several new actions as one payload.</summary>
    /// <param name="group">The actions.</param>
    /// <param name="sign">Signs one of the actions, if its kind has a signer. Returns the action to encode.</param>
    /// <exception cref="ActionRefusedException">An action is refused, or they are too large together.</exception>
    public byte[] EncodeNew(ActionGroup group, Func<GroupPart, IGossipAction> sign) =>
        GroupCodec.Write(group, part => EncodeNew(part.Kind, sign(part)));

    /// <summary>Encodes an action that is not logged yet, and checks that it reads back as it was.</summary>
    /// <returns>The action's canonical bytes. They are valid until the next call.</returns>
    /// <exception cref="ActionRefusedException">The action cannot be encoded, or it would lose data.</exception>
    public ReadOnlySpan<byte> EncodeNew(int kind, object action)
    {
        var payload = Encode(kind, action);
        if (RefusesHarmfulValues) ThrowIfHarmful(kind);
        var loss = _check.Loss ?? (_check.NeedsCopy ? CompareWithCopy(kind, payload, static notes => notes) : null);
        loss ??= _check.Further.Loss ?? (_check.NeedsFurtherCopy ? CompareWithCopy(kind, payload, static notes => notes.Further) : null);
        if (loss is null) return payload;
        var name = table.Kinds[kind];
        throw new ActionRefusedException(name, $"The action '{name}' was not logged, because it would lose data: {loss}.");
    }

    /// <summary>Encodes an action.</summary>
    /// <returns>The action's canonical bytes. They are valid until the next call.</returns>
    /// <exception cref="ActionRefusedException">The action has no canonical form, or is too large.</exception>
    public ReadOnlySpan<byte> Encode(int kind, object action)
    {
        using var sequences = LazySequences.Keep();
        _check.Clear();
        CborWriter writer;
        try
        {
            var bound = table.GetMaxSize(kind, action);
            if (bound > _scratch.Length || (_scratch.Length > MaxIdleScratchBytes && bound <= MaxIdleScratchBytes))
                _scratch = new byte[Math.Max(bound, Math.Min(2 * _scratch.Length, MaxIdleScratchBytes))];
            writer = new CborWriter(_scratch) { Check = _check };
            table.Write(kind, action, ref writer);
        }
        catch (Exception exception)
        {
            // Refuse the action whatever the exception is, even if a deeply nested action has used up the stack. The action is not in the
            // log yet, so no peer's state depends on it.
            throw CannotEncode(table.Kinds[kind], exception);
        }

        return writer.Length <= WireLimits.MaxPayloadBytes ? writer.Written : throw TooLarge(table.Kinds[kind], writer.Length);
    }

    private void ThrowIfHarmful(int kind)
    {
        if (_check.DefaultArray is { } array) throw MissingArray(table.Kinds[kind], array);
        if (_check.LocalTime is { } time) throw LocalTime(table.Kinds[kind], time);
    }

    private string? CompareWithCopy(int kind, ReadOnlySpan<byte> payload, Func<ReadBackCheck, ReadBackCheck> select)
    {
        _ofCopies ??= new(table);
        try
        {
            var reader = new CborReader(payload);
            var again = _ofCopies.Encode(kind, table.Read(kind, ref reader));
            if (_check.NeedsCopy && !again.SequenceEqual(payload)) return _check.ChangedBytes;
            return select(_check).FindLostMember(select(_ofCopies._check), payload, CopyAgain);
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            return ReadBackCheck.Describe(exception);
        }

        ReadBackCheck CopyAgain(ReadOnlySpan<byte> bytes)
        {
            var encoder = new ActionEncoder<TState>(table);
            var reader = new CborReader(bytes);
            encoder.Encode(kind, table.Read(kind, ref reader));
            return select(encoder._check);
        }
    }

    private static ActionRefusedException CannotEncode(string kind, Exception exception) =>
        new(kind, $"The action '{kind}' cannot be encoded: {exception.Message}", InvalidValue.Of(exception), exception);

    private static ActionRefusedException TooLarge(string kind, int bytes) => new(
        kind,
        $"The action '{kind}' has {bytes} bytes, but an update holds at most {WireLimits.MaxPayloadBytes}. "
            + "Split it, or add large content as an attachment. If it holds an observation of a CRDT, "
            + "dispatch one update for each part of Observe().Split().",
        InvalidValue.LargeAction);

    // The log could keep such an array, but most code throws when it reads one, also the JSON serializer.
    private static ActionRefusedException MissingArray(string kind, string member) => new(
        kind,
        $"In the action '{kind}', the array '{member}' is missing: it is a default ImmutableArray. Pass [] for an empty one.",
        InvalidValue.Missing(member));

    private static ActionRefusedException LocalTime(string kind, string expression)
    {
        var invalid = InvalidValue.LocalTime(expression);
        var what = invalid.Member.Length == 0 ? "a DateTime" : $"'{invalid.Member}'";
        return new(
            kind,
            $"In the action '{kind}', {what} is a local time, which is another instant in another time zone. Call ToUniversalTime(). "
                + "For a date such as DateTime.Today, call DateTime.SpecifyKind(date, DateTimeKind.Unspecified).",
            invalid);
    }
}
