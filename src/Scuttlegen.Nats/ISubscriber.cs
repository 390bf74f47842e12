using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>Owns subscriptions of a <see cref="NatsSession"/>.</summary>
internal interface ISubscriber
{
    /// <summary>Creates a subscription, which the session then sends to the server.</summary>
    NatsSubBase Subscribe(INatsConnection connection, string subject);
}
