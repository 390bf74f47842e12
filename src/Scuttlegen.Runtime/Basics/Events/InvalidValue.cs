using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>A value that the sender of an action must correct. Its text has nothing of the application's code or state.</summary>
/// <param name="Member">The member that holds the value; empty if the fault is the whole action's, or if the member is not known.</param>
/// <param name="Message">Explains why the value is refused.</param>
internal sealed record InvalidValue(string Member, string Message)
{
    public static InvalidValue LargeAction { get; } = new("", $"The request is too large: at most {WireLimits.MaxPayloadBytes} bytes fit.");

    public static InvalidValue Missing(string member) =>
        new(member, member.Length == 0 ? "A value is missing." : $"The value of '{member}' is missing.");

    /// <param name="expression">How generated code names the value.</param>
    public static InvalidValue LocalTime(string expression) => new(MemberOf(expression), "A time must be in UTC, or have no offset.");

    /// <summary>Reads the exception of a codec. Returns <see langword="null"/> if the fault is not a value's.</summary>
    public static InvalidValue? Of(Exception failure) => failure switch
    {
        ArgumentNullException missing => Missing(MemberOf(missing.ParamName)),
        WireFormatException { Error: WireFormatError.TooLarge } large when MemberOf(large.Expression) is { Length: > 0 } member =>
            new(member, $"The value of '{member}' is too large."),
        WireFormatException { Error: WireFormatError.TooLarge } => LargeAction,
        WireFormatException => new("", "A value is not valid."),
        _ => null,
    };

    // Generated code names a member as 'action.Name', 'value.Name' or 'Type.Name'. Items of collections have other names.
    private static string MemberOf(string? expression) => expression?.Split('.') switch
    {
        ["action" or "value", var member, ..] => member,
        [[var first, ..], .., var member] when char.IsUpper(first) => member,
        _ => "",
    };
}
