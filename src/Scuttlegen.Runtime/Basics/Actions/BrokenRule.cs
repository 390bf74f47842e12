using System.ComponentModel.DataAnnotations;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Scuttlegen.Sync;

namespace Scuttlegen.Tables;

/// <summary>
/// Why the store refuses a value of a row or an action: <c>cause.As&lt;BrokenRule&gt;()</c>. It follows from
/// <see cref="UnappliedCause.DecidedBy"/>, so every peer knows it at once, and it has no
/// <see cref="UnappliedCause.ReasonKind"/>.
/// </summary>
/// <param name="Row">The simple name of the type that has the member: a row, an action, or a part of an action.</param>
/// <param name="Member">The name of the member. For <c>IsUnique</c>, the name of the index.</param>
/// <param name="Rule">
/// The validation attribute, such as <c>Required</c> or <c>Range</c>. Or <c>Editable</c>, <c>IsUnique</c> or <c>IsUnchanged</c>.
/// </param>
[Reason("table.brokenRule")]
public sealed partial record BrokenRule(string Row, string Member, string Rule)
{
    /// <summary>Returns the message that a form shows for this rule, in the current culture.</summary>
    /// <typeparam name="TRow">The row.</typeparam>
    /// <returns><see langword="null"/> if the rule is of another row, or is not a validation attribute.</returns>
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "The annotation keeps the nested types with all their members.")]
    public string? GetMessage<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicNestedTypes)] TRow>()
        where TRow : class
    {
        if (typeof(TRow).Name != Row) return null;
        var form = Array.Find(typeof(TRow).GetNestedTypes(), static type => type.BaseType?.Name == "RowForm`2");
        var property = form?.GetProperty(Member, BindingFlags.Instance | BindingFlags.Public | BindingFlags.DeclaredOnly);
        return property?.GetCustomAttributes<ValidationAttribute>()
            .FirstOrDefault(attribute => attribute is RangeAttribute ? Rule == "Range" : attribute.GetType().Name == Rule + "Attribute")
            ?.FormatErrorMessage(property.GetCustomAttribute<DisplayAttribute>()?.GetName() ?? Member);
    }

    /// <summary>Reads the name of a generated guard. Returns <see langword="null"/> for other guards.</summary>
    internal static BrokenRule? Of(string? guard) => guard?.Split('.') is [var row, var member, var rule]
        && rule is "Required" or "StringLength" or "MinLength" or "MaxLength" or "Length" or "Range" or "RegularExpression"
            or "AllowedValues" or "DeniedValues" or "EmailAddress" or "Url" or "Phone" or "CreditCard" or "Editable" or "IsUnique"
            or "IsUnchanged"
            ? new(row, member, rule)
            : null;
}
