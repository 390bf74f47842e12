using Scuttlegen;

await using var store = await BoardStore.OpenAsync();
store.Dispatch(new Added("todo", "write"));
store.Dispatch(new Added("todo", "read"));
store.Dispatch(new Renamed("todo", "write", "write more"));
store.Dispatch(new Voted("todo", "read"));
store.Dispatch(new Limited("done", 3));
store.Dispatch(new Limited("nowhere", 3));
store.Dispatch(new Moved("read", "todo", "done"));
store.Dispatch(new Assigned("ann"));
if (store.CanDispatch(new Assigned("ann"), out _))
    Console.Write("assigned twice; ");
store.Dispatch(new Praised("ann"));
foreach (var column in store.State.Columns)
    Console.Write($"{column.Name} {column.Limit}: {string.Join(",", column.Cards.Select(card => $"{card.Title} {card.Votes}"))}; ");
Console.WriteLine($"{store.State.People["ann"].Points} {store.State.Joins} {store.State.Sprint!.Changes}");

[GossipAction] public sealed partial record Added(string Column, string Title);
[GossipAction] public sealed partial record Renamed(string Column, string Title, string NewTitle);
[GossipAction] public sealed partial record Voted(string Column, string Title);
[GossipAction] public sealed partial record Limited(string Column, int Limit);
[GossipAction] public sealed partial record Moved(string Title, string From, string To);
[GossipAction] public sealed partial record Assigned(string Name);
[GossipAction] public sealed partial record Praised(string Name);

public class Card { public string Title { get; set; } = ""; public int Votes { get; set; } }
public class Column { public string Name { get; init; } = ""; public int Limit { get; set; } public List<Card> Cards { get; set; } = []; }
public class Person { public int Points { get; set; } }
public class Sprint { public int Changes { get; set; } }

public class Board
{
    public List<Column> Columns { get; set; } = [new() { Name = "todo" }, new() { Name = "done" }];
    public Dictionary<string, Person> People { get; set; } = [];
    public Sprint? Sprint { get; set; } = new();
    public int Joins { get; set; }
}

[GossipStore(typeof(Board))]
public sealed partial class BoardStore
{
    [Reducer]
    public static Board Add(Board board, Added action)
    {
        var column = board.Columns.First(one => one.Name == action.Column);
        column.Cards.Add(new Card { Title = action.Title });
        return board;
    }

    [Reducer]
    public static Board Rename(Board board, Renamed action)
    {
        board.Columns.First(one => one.Name == action.Column).Cards.First(one => one.Title == action.Title).Title = action.NewTitle;
        return board;
    }

    [Reducer]
    public static Board Vote(Board board, Voted action)
    {
        var column = board.Columns.First(one => one.Name == action.Column);
        var card = column.Cards.First(one => one.Title == action.Title);
        card.Votes++;
        board.Sprint!.Changes++;
        return board;
    }

    [Reducer]
    public static Board Limit(Board board, Limited action)
    {
        var column = board.Columns.Find(one => one.Name == action.Column);
        if (column is null)
            return board;
        column.Limit = action.Limit;
        return board;
    }

    [Reducer]
    public static Board Move(Board board, Moved action)
    {
        var source = board.Columns.First(one => one.Name == action.From);
        var card = source.Cards.FirstOrDefault(one => one.Title == action.Title);
        if (card == null) return board;
        source.Cards.Remove(card);
        board.Columns.First(one => one.Name == action.To).Cards.Add(card);
        return board;
    }

    [Reducer]
    public static Board Assign(Board board, Assigned action)
    {
        board.People.Add(action.Name, new Person());
        board.Joins++;
        return board;
    }

    [Reducer]
    public static Board Praise(Board board, Praised action)
    {
        board.People[action.Name].Points += 2;
        return board;
    }
}
