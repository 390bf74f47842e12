using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>
/// The members of a class or struct in a request. Native AOT keeps the metadata of its properties and constructors, because a generated
/// context refers to them. It may remove that of private fields, so any property may hold data there.
/// </summary>
internal sealed class RequestShape
{
    private const string MayBeTrimmed = "The callers expect that members may be missing.";

    private static readonly ConditionalWeakTable<JsonTypeInfo, RequestShape> Known = [];

    private readonly Dictionary<string, RequestMember> _byJsonName;
    private readonly Dictionary<RequestMember, ParameterInfo> _parameters = [];

    // The fields that belong to no member of the JSON.
    private readonly FieldInfo[] _otherFields;

    private RequestShape(JsonTypeInfo type)
    {
        Members = [.. type.Properties.Where(static each => !each.IsExtensionData).Select(each => new RequestMember(type, each))];
        var names = type.Options.PropertyNameCaseInsensitive ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        _byJsonName = Members.ToDictionary(static member => member.JsonName, names);
        _otherFields = [.. ListFields(type.Type).Where(field => !type.Properties.Any(property => IsStoredIn(property, field)))];
        var constructors = ListConstructors(type.Type);
        if (!type.Type.IsValueType || Members.Any(static member => member.IsParameter)) return;

        if (constructors.Any(static each => each.GetParameters().Length == 0)) return;
        SkippedConstructor = constructors.Where(TakesMembers).MaxBy(static each => each.GetParameters().Length);
        foreach (var parameter in SkippedConstructor?.GetParameters() ?? []) _parameters[Find(parameter)!] = parameter;
    }

    public RequestMember[] Members { get; }

    /// <summary>The constructor of a struct, which JSON does not call without <c>[JsonConstructor]</c>.</summary>
    public ConstructorInfo? SkippedConstructor { get; }

    public static RequestShape Of(JsonTypeInfo type) => Known.GetValue(type, static type => new RequestShape(type));

    public RequestMember? Find(string jsonName) => _byJsonName.GetValueOrDefault(jsonName);

    public RequestMember? Find(ParameterInfo parameter) => Array.Find(Members, member => member.Matches(parameter));

    /// <summary>Whether the member is a parameter of the skipped constructor, and has no default.</summary>
    public bool Requires(RequestMember member) =>
        !member.IsIgnored && _parameters.GetValueOrDefault(member) is { HasDefaultValue: false };

    /// <summary>Whether the member would become zero or null if it were left out, although its declaration may not say so.</summary>
    public bool Expects(RequestMember member) =>
        member is { IsSettable: true, IsInit: true, IsNullable: false } && !_parameters.ContainsKey(member);

    /// <summary>Whether a value that is sent for the member may be lost. That of a computed member carries no data.</summary>
    public bool MayLose(RequestMember member)
    {
        if (member.IsSettable || member is { IsPopulated: true, Type.Kind: JsonTypeInfoKind.Object }) return false;
        if (member.IsIgnored) return false;
        if (member.HasStorage) return true;
        return _otherFields.Length > 0 || !RuntimeFeature.IsDynamicCodeSupported;
    }

    /// <summary>Names the members that hold data and that JSON cannot set.</summary>
    public IEnumerable<string> ListUnsettable()
    {
        foreach (var member in Members.Where(static member => member is { IsIgnored: false, IsRead: false }))
        {
            if (member.HasStorage || HasReadOnlyField(member)) yield return member.ToString();
        }

        foreach (var field in _otherFields)
        {
            if (field.IsPublic && !field.IsDefined(typeof(JsonIgnoreAttribute))) yield return $"{field.DeclaringType!.Name}.{field.Name}";
        }
    }

    private static bool IsStoredIn(JsonPropertyInfo property, FieldInfo field) =>
        property.AttributeProvider is MemberInfo { Name: var name } && (field.Name == name || field.Name == $"<{name}>k__BackingField");

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = MayBeTrimmed)]
    private static ConstructorInfo[] ListConstructors(Type type) => type.GetConstructors();

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = MayBeTrimmed)]
    private static FieldInfo[] ListFields(Type? type)
    {
        const BindingFlags own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        return type is null ? [] : [.. type.GetFields(own), .. ListFields(type.BaseType)];
    }

    private bool TakesMembers(ConstructorInfo constructor) => constructor.GetParameters().All(parameter => Find(parameter) is not null);

    // As in: public IReadOnlyList<Line> Lines => _lines;
    private bool HasReadOnlyField(RequestMember member) =>
        _otherFields.Any(field => field.IsInitOnly && field.Name.TrimStart('_').Equals(member.Name, StringComparison.OrdinalIgnoreCase));
}
