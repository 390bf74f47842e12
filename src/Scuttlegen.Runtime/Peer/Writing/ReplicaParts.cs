using Scuttlegen.Gossip;

namespace Scuttlegen;

/// <summary>The components of a peer that its features use.</summary>
internal readonly record struct ReplicaParts<TState>(
    FeedSet Feeds, FeedIntake Intake, OwnFeed Own, Timeline<TState> Timeline, GossipProtocol Gossip);
