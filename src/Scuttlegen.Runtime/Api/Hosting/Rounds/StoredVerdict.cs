using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>The verdict on an update and its answer, as the application's database keeps them.</summary>
internal sealed class StoredVerdict(List<Decision> decisions, bool isNew)
{
    /// <summary>Only the runtime may use them.</summary>
    public List<Decision> Decisions => decisions;

    /// <summary>How many positions of the log it takes.</summary>
    public int Length => decisions.Count;

    /// <summary>Whether the log could still take it when it was read.</summary>
    public bool IsNew => isNew;

    public string? Kind => decisions[0].Kind;

    public Stamp Stamp => decisions[0].Stamp;

    public DateTimeOffset DecidedAt => DateTimeOffset.FromUnixTimeMilliseconds(decisions[0].ServerTime);

    public UnappliedCause? Refusal => decisions[0].Cause;

    public EncodedAction? Answer => decisions is [_, var answer] ? new(answer.Kind!, answer.Payload.ToArray()) : null;
}

/// <summary>Writes and reads a <see cref="StoredVerdict"/>: <c>[date, confirmation, reason or null]</c>, sealed. For one thread.</summary>
internal sealed class VerdictCodec<TState>(FinalLog<TState> log)
{
    private const string Purpose = "decision";
    private const int Fields = 3;

    private readonly RoomEncryption _encryption = log.Read(static authority => authority.Context.Encryption.ForAnotherThread());

    public byte[] Write(Trial<TState> trial)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WriteInt64(trial.Round.Date);
        writer.WriteBytes(trial.Round.Payloads.Single());
        EncodedReason.Write(ref writer, trial.Round.Decisions[0].Cause?.GivenReason);
        return _encryption.Seal(Purpose, writer.Written);
    }

    /// <returns><see langword="null"/> if the content is erased.</returns>
    /// <exception cref="InvalidDataException">Its room key is missing.</exception>
    public StoredVerdict? Read(string key, byte[]? content)
    {
        if (content is null) return null;
        var bytes = _encryption.Unseal(Purpose, content)
            ?? throw new InvalidDataException($"The stored decision {key} needs a room key that the host lacks. Add that key.");
        var reader = new CborReader(bytes.Span);
        reader.ReadMessageHeader(Fields);
        var date = reader.ReadInt64();
        var decisions = new Confirmation(reader.ReadBytes(), writer: default, date).ReadDecisions();
        if (decisions[0].Cause is { } cause)
            decisions[0] = decisions[0] with { Cause = cause with { GivenReason = EncodedReason.Read(ref reader) } };
        return new StoredVerdict(decisions, log.Read(authority => decisions.TrueForAll(each => IsNew(each, authority.Order.Decided))));
    }

    private static bool IsNew(Decision decision, DecidedUpdates decided) =>
        !decided.Contains(decision.Key) && decision.Sequence > decided.LastSequenceOf(decision.Stamp.Source);
}
