namespace Scuttlegen.Generators.Rules;

internal static partial class RuleIds
{
    public const string LateDeclaration = "SCUT3019";
    public const string StaleLibrary = "SCUT0056";
    public const string UnusableCodec = "SCUT3020";
    public const string InvalidTable = "SCUT0032";
    public const string UncheckedValidation = "SCUT0033";
    public const string InvalidRights = "SCUT0034";
    public const string UnseenAttribute = "SCUT0035";
    public const string ChangedTableRules = "SCUT3027";
    public const string SharedReasonKind = "SCUT3028";
    public const string IncompleteLayout = "SCUT3029";
    public const string UnverifiedLayout = "SCUT3030";
    public const string UnsupportedValue = "SCUT3031";
    public const string MutableValue = "SCUT3032";
    public const string SkippedConstructor = "SCUT3035";
    public const string GrownKey = "SCUT3036";
    public const string InvalidMapValue = "SCUT4021";
}
