using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Modules;

/// <summary>
/// A whole feature with a message, a timer and a job, of which the runtime knows nothing. Each second it broadcasts the next number. A
/// job squares the numbers of other peers.
/// </summary>
internal sealed class SquareModule : Module
{
    private const uint Type = 1000;

    private readonly ModuleContext _context;
    private TimeSpan _due;
    private uint _sent;

    public SquareModule(ModuleContext context)
    {
        (_context, _due) = (context, context.Now);
        context.Messages.Add(Type, static (ref reader) => reader.ReadUInt32(), Receive);
    }

    /// <summary>The square of the last number of each peer that is present.</summary>
    public Dictionary<Source, uint> Squares { get; } = [];

    public override TimeSpan Deadline => _due;

    public override void Tick(TimeSpan now)
    {
        if (now < _due) return;
        _due = now + TimeSpan.FromSeconds(1);
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.UInt32]);
        Frame.WriteHead(ref writer, _context.Store, _context.Self, Type);
        writer.WriteUInt32(++_sent);
        _context.Send(null, writer.Written.ToArray());
    }

    public override void PeerLeft(Member member, TimeSpan now) => Squares.Remove(member.Source);

    private void Receive(uint number, Arrival arrival) =>
        _context.Jobs.Add(new Job<uint>(_ => new(number * number), square => Squares[arrival.Sender!.Value] = square));
}
