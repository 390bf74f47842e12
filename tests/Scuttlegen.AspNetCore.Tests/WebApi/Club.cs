using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Scuttlegen.Crdt;
using Scuttlegen.Extensions;
using Scuttlegen.Tables;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

public sealed record Member(string Name, [property: JsonIgnore] string PasswordHash);

[Row]
public sealed partial record Post(int Id, ImmutableArray<string> Tags);

[GossipAction]
public sealed partial record Joined(string Address, Member Member);

[GossipAction]
public sealed partial record Left(string Address);

[GossipAction]
public sealed partial record Posted(Post Post, ImmutableArray<byte> Picture);

public sealed record Club(
    LWWMap<string, Member> Members,
    ORSet<string> Names,
    GCounter Visits,
    LWWRegister<Member> Newest,
    LWWMap<int, string> Lockers,
    EWFlag IsOpen,
    Table<int, Post> Posts,
    Stamp? LastJoin)
{
    public static Club Initial { get; } = new(
        LWWMap<string, Member>.Empty,
        ORSet<string>.Empty,
        GCounter.Empty,
        LWWRegister<Member>.Empty,
        LWWMap<int, string>.Empty,
        EWFlag.Empty,
        Posts: [],
        LastJoin: null);
}

[GossipStore(typeof(Club), OrdersByClock = true)]
public sealed partial class ClubStore
{
    [Reducer]
    public static Club Join(Club club, Joined action, ReplayContext context) => club with
    {
        Members = club.Members.Set(action.Address, action.Member, context),
        Names = club.Names.Add(action.Member.Name, context),
        Visits = club.Visits.Increment(context),
        Newest = club.Newest.Set(action.Member, context),
        Lockers = club.Lockers.Set(1, action.Member.Name, context),
        LastJoin = context.Stamp,
    };

    [Reducer]
    public static Club Leave(Club club, Left action, ReplayContext context) =>
        club with { Members = club.Members.Remove(action.Address, context) };

    [Reducer]
    public static Club Publish(Club club, Posted action) => club with { Posts = club.Posts.Set(action.Post) };
}
