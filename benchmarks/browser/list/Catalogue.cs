using Scuttlegen;
using Scuttlegen.Tables;

namespace Shopping;

[Row]
public sealed partial record Article(int Id, string Name);

public sealed record Catalogue(Table<int, Article> Articles)
{
    public static Catalogue Initial { get; } = new([]);
}

[GossipAction]
public sealed partial record Filled(int Count);

[GossipStore(typeof(Catalogue))]
public sealed partial class CatalogueStore
{
    public static string NameOf(int number) => string.Concat(
        Pick("Ölfilter Schraube Dübel Säge Mutter Maßband Bürste Zange Türgriff Kabel Rohr", number), " ",
        Pick("verzinkt grün weiß geölt Edelstahl groß flach", number), " ",
        Pick("Müller Weber Schäfer Koch Bauer Wolf Schröder Neumann Braun Krüger Lange Fuchs Köhler", number), " ",
        (number % 997).ToString(System.Globalization.CultureInfo.InvariantCulture));

    [Reducer]
    public static Catalogue Fill(Catalogue catalogue, Filled action) =>
        new([.. Enumerable.Range(0, action.Count).Select(static id => new Article(id, NameOf(id)))]);

    private static string Pick(string words, int number)
    {
        var all = words.Split(' ');
        return all[number % all.Length];
    }
}
