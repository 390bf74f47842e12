using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>
/// Marks a property of a generated form whose rules Scuttlegen 0.4.0 missed or misread. The generator of a store reads it, also in another
/// assembly: see <see cref="GossipStoreAttribute.AllRulesSince"/>.
/// </summary>
/// <param name="rules">The rules that differ.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
[AttributeUsage(AttributeTargets.Property, Inherited = false)]
public sealed class CorrectedRulesAttribute(params string[] rules) : Attribute
{
    /// <summary>The rules that differ.</summary>
    public IReadOnlyList<string> Rules { get; } = rules;
}
