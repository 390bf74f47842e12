using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Ed25519;
using Scuttlegen.Sync;

namespace Canvas.Tests;

/// <summary>A line that somebody draws: x and y in turn.</summary>
internal sealed record Stroke(int Colour, int Width, ImmutableArray<short> Points);

/// <summary>Peers without a browser, who draw at the pace of people.</summary>
internal sealed class Crowd : IAsyncDisposable
{
    private static readonly string[] Names = ["Ada", "Ben", "Chloe", "Dev", "Eli", "Fay", "Gus", "Hana", "Ivo", "Jo"];

    private readonly List<Ed25519Key> _keys = [];
    private readonly List<CanvasStore> _peers = [];
    private readonly List<PresenceSlot<Hand>> _hands = [];

    public static async Task<Crowd> JoinAsync(string address, int size)
    {
        var crowd = new Crowd();
        for (var i = 0; i < size; i++)
        {
            var key = Ed25519Key.Create();
            crowd._keys.Add(key);
            crowd._peers.Add(await CanvasStore.OpenAsync(
                o => o.UseEd25519(key).WithoutOwner().UseMemory().UseWebSocket($"{address}/gossip")));
            crowd._hands.Add(crowd._peers[i].Join(new Hand(Names[i % Names.Length], Colour: 0)));
        }

        return crowd;
    }

    /// <summary>Draws all strokes. The peers take them in turn, and draw at the same time.</summary>
    /// <param name="strokes">What to draw.</param>
    /// <param name="pieces">Into how many pieces each stroke is divided.</param>
    /// <param name="interval">How long a peer takes for a piece.</param>
    public Task DrawAsync(IReadOnlyList<Stroke> strokes, int pieces, TimeSpan interval) =>
        Task.WhenAll(_peers.Select(async (peer, i) =>
        {
            using var timer = new PeriodicTimer(interval);
            for (var number = i; number < strokes.Count; number += _peers.Count)
            {
                foreach (var points in Divide(strokes[number].Points, pieces))
                {
                    await timer.WaitForNextTickAsync(TestContext.Current.CancellationToken);
                    peer.Dispatch(new Drawn(number, strokes[number].Colour, strokes[number].Width, points));
                    Point(i, strokes[number] with { Points = points });
                }
            }
        }));

    /// <summary>Puts a peer's pointer at the end of a stroke.</summary>
    /// <returns>What the others will see.</returns>
    public Hand Point(int peer, Stroke stroke)
    {
        _hands[peer].Set(_hands[peer].Value with { Colour = stroke.Colour, Place = new Place(stroke.Points[^2], stroke.Points[^1]) });
        return _hands[peer].Value;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var hand in _hands) hand.Dispose();
        foreach (var peer in _peers) await peer.DisposeAsync();
        foreach (var key in _keys) key.Dispose();
    }

    /// <summary>Each piece begins with the last point of the one before.</summary>
    private static IEnumerable<ImmutableArray<short>> Divide(ImmutableArray<short> points, int pieces)
    {
        var lines = points.Length / 2 - 1;
        for (var i = 0; i < pieces; i++)
        {
            var (first, last) = (lines * i / pieces, lines * (i + 1) / pieces);
            yield return points[(2 * first)..(2 * last + 2)];
        }
    }
}
