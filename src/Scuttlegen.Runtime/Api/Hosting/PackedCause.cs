using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>
/// Instances pass a cause to each other as its four fields. A given reason travels in the field that its cause does not
/// use, as its payload in Base64, a space, and its kind.
/// </summary>
internal static class PackedCause
{
    public static (int Reason, string? Kind, string? DecidedBy, string? Detail) Pack(UnappliedCause cause)
    {
        var text = cause.ReasonKind is { } kind ? $"{Convert.ToBase64String(cause.GivenReason!.Payload)} {kind}" : null;
        return ((int)cause.Reason, cause.Kind, cause.DecidedBy ?? text, cause.Detail ?? text);
    }

    public static UnappliedCause Unpack(int reason, string? kind, string? decidedBy, string? detail) => (UnappliedReason)reason switch
    {
        UnappliedReason.Guard => new(UnappliedReason.Guard, kind, decidedBy) { GivenReason = Parse(detail) },
        UnappliedReason.Authority => new(UnappliedReason.Authority, kind, Detail: detail) { GivenReason = Parse(decidedBy) },
        var other => new(other, kind, decidedBy, detail),
    };

    private static EncodedReason? Parse(string? text) =>
        text?.Split(' ', count: 2) is [var payload, var kind] ? new EncodedReason(kind, Convert.FromBase64String(payload)) : null;
}
