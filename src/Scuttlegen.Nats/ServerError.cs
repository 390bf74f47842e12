using System.Text.RegularExpressions;

namespace Scuttlegen.Nats;

/// <summary>The errors of a server that this package reacts to.</summary>
internal enum ServerErrorKind
{
    Other,
    PublishRefused,
    SubscriptionRefused,

    /// <summary>The server does not say which subscription exceeds its limit.</summary>
    TooManySubscriptions,
}

/// <summary>An <c>-ERR</c> line of the NATS protocol. It has no code, so this type reads its text.</summary>
/// <param name="Kind">The meaning of the text.</param>
/// <param name="Text">The server's words, for messages. They are the same each time that the error occurs.</param>
/// <param name="Subject">The subject that the peer may not use; empty for other errors.</param>
internal sealed partial record ServerError(ServerErrorKind Kind, string Text, string Subject = "")
{
    public static ServerError TooManySubscriptions { get; } = new(ServerErrorKind.TooManySubscriptions, "maximum subscriptions exceeded");

    /// <summary>Whether the peer lacks a permission. The connection stays open.</summary>
    public bool IsRefusal => Kind is ServerErrorKind.PublishRefused or ServerErrorKind.SubscriptionRefused;

    [GeneratedRegex("""\APermissions Violation for (?<operation>Publish|Subscription)[^"]*"(?<subject>[^"]*)""")]
    private static partial Regex Violation { get; }

    /// <summary>Reads the texts of nats-server's <c>server/client.go</c> and <c>server/errors.go</c>.</summary>
    public static ServerError Parse(string line)
    {
        // When a reload ends a subscription, the server appends its id.
        var text = line.Trim().Trim('\'').Split(" (sid ")[0];
        if (text.Contains(TooManySubscriptions.Text, StringComparison.OrdinalIgnoreCase)) return TooManySubscriptions;

        var violation = Violation.Match(text).Groups;
        var kind = violation["operation"].Value switch
        {
            "Publish" => ServerErrorKind.PublishRefused,
            "Subscription" => ServerErrorKind.SubscriptionRefused,
            _ => ServerErrorKind.Other,
        };
        return new ServerError(kind, text, violation["subject"].Value);
    }

    public override string ToString() => Text;
}
