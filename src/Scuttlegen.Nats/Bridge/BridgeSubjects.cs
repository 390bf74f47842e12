using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Nats.Bridge;

/// <summary>The subjects of a bridge.</summary>
internal sealed class BridgeSubjects(string root, ImmutableArray<string> inboxes)
{
    public string Root => root;

    public string Get { get; } = $"{root}.get.";

    public string Do { get; } = $"{root}.do.";

    public string Changed { get; } = $"{root}.changed.";

    /// <summary>Allows only the characters that service discovery allows in names.</summary>
    public static string Check(string subject, [CallerArgumentExpression(nameof(subject))] string? parameter = null)
    {
        ArgumentNullException.ThrowIfNull(subject, parameter);
        return subject.Length <= 128 && subject.Split('.').All(IsToken)
            ? subject
            : throw new ArgumentException(
                $"'{subject}' is not valid in a bridge's subject. Use up to 128 ASCII letters, digits, - and _, and dots between tokens.",
                parameter);

        static bool IsToken(string token) => token.Length > 0 && token.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_');
    }

    /// <summary>Checks that permissions can tell gossip, requests and replies apart.</summary>
    public void CheckApartFrom(string gossip)
    {
        foreach (var (one, other) in inboxes.SelectMany(inbox => new[] { (inbox, root), (inbox, gossip) }).Append((root, gossip)))
        {
            if (one != other && !IsBelow(one, other) && !IsBelow(other, one)) continue;
            throw new ArgumentException(
                $"The subjects '{one}' and '{other}' overlap. The bridge's subject, its inbox prefixes and the transport's "
                + $"{nameof(NatsTransportOptions.SubjectPrefix)} must be apart.");
        }
    }

    /// <summary>The length is limited, because a server closes a connection that sends too long a line.</summary>
    public bool MayReplyTo(string subject) =>
        subject.Length <= 512
        && !subject.AsSpan().ContainsAnyExceptInRange('!', '~')
        && subject.Split('.').All(static token => token is not ("" or "*" or ">"))
        && inboxes.Any(inbox => IsBelow(subject, inbox));

    private static bool IsBelow(string subject, string prefix) => subject.StartsWith($"{prefix}.", StringComparison.Ordinal);
}
