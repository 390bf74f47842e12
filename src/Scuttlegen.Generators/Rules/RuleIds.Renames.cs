namespace Scuttlegen.Generators.Rules;

/// <content>What a change of names in one's own code may not lose.</content>
internal static partial class RuleIds
{
    public const string InvalidDrawsAs = "SCUT0023";

    public const string RenamedDraws = "SCUT3022";
    public const string SharedKind = "SCUT3023";
    public const string RenamedStore = "SCUT3025";
    public const string SharedDrawName = "SCUT3033";
    public const string ChangedDraws = "SCUT3034";
}
