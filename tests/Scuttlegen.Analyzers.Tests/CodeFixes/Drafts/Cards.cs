using Scuttlegen;

await using var store = await GameStore.OpenAsync();
store.Dispatch(new Joined { Name = "Ann" });
store.Dispatch(new Joined { Name = "Bob" });
store.Dispatch(new Dealt(2));
store.Dispatch(new Played("Bob", 5));
var end = store.State;
foreach (var one in end.Players)
    Console.Write($"{one.Name} {string.Join(",", one.Hand)} {one.Score}; ");
Console.WriteLine($"deck {end.Deck.Count}; top {end.Pile.Peek()}; turn {end.Turn}");

[GossipAction] public sealed partial class Joined { public string Name = ""; }
[GossipAction] public sealed partial record Dealt(int Cards);
[GossipAction] public sealed partial record Played(string Name, int Card);

public class Player
{
    public string Name { get; set; } = "";
    public List<int> Hand { get; } = new();
    public int Score;
}

public class Game
{
    public static Game Initial { get; } = NewGame();

    public List<Player> Players { get; set; } = new();
    public List<int> Deck { get; set; } = new();
    public Stack<int> Pile { get; set; } = new();
    public int Turn { get; set; } = 1;

    public void NextTurn() => Turn = (Turn + 1) % Players.Count;

    private static Game NewGame()
    {
        var game = new Game();
        for (var card = 1; card <= 6; card++) game.Deck.Add(card);
        return game;
    }
}

[GossipStore(typeof(Game))]
public sealed partial class GameStore
{
    [Reducer]
    public static Game Join(Game game, Joined action)
    {
        game.Players.Add(new Player { Name = action.Name });
        return game;
    }

    [Reducer]
    public static Game Deal(Game game, Dealt action)
    {
        for (var round = 0; round < action.Cards; round++)
        {
            foreach (var player in game.Players)
                player.Hand.Add(Draw(game));
        }

        return game;
    }

    [Reducer]
    public static Game Play(Game game, Played action)
    {
        var player = game.Players.FirstOrDefault(p => p.Name == action.Name);
        if (player == null) return game;

        // Only a card of the hand can be played.
        if (!player.Hand.Remove(action.Card)) return game;
        player.Score += action.Card;
        game.Pile.Push(action.Card);
        game.NextTurn();
        return game;
    }

    private static int Draw(Game game)
    {
        var card = game.Deck[^1];
        game.Deck.RemoveAt(game.Deck.Count - 1);
        return card;
    }
}
