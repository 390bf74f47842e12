namespace Scuttlegen.Analyzers.Effects;

/// <summary>Users and roles of ASP.NET Core Identity do no I/O, but their constructors draw stamps, and some draw an id.</summary>
internal static class IdentityStamps
{
    private const string Advice = "pass in its Id and its stamps, and set them in the object initializer";

    /// <summary>Replaces the table's verdict on such a constructor. Any other effect stays as it is.</summary>
    public static IEnumerable<Effect> Weigh(Effect effect, SetAgain? again)
    {
        if (effect.Category != EffectCategory.InputOutput || effect.LastName is not ("new IdentityUser" or "new IdentityRole"))
            return [effect];

        var setsId = Sets("Id");
        var setsStamps = Sets("ConcurrencyStamp") && (effect.LastName == "new IdentityRole" || Sets("SecurityStamp"));
        if (setsId && setsStamps)
            return [];

        // Few programs read a stamp.
        var draw = new Effect(EffectCategory.Randomness, effect.Api, effect.Group, Advice, effect.Sink, effect.Name, isDoubtful: setsId)
        {
            Inside = effect.Inside,
            CauseInLibrary = effect.CauseInLibrary,
        };
        return [draw];

        bool Sets(string member) => again?.Replaces(member) == true;
    }
}
