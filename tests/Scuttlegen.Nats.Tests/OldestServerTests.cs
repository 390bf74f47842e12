namespace Scuttlegen.Nats.Tests;

/// <summary>
/// Repeats some tests with the installed server. On Debian 12 that is 2.9, the oldest supported version, while <c>./test.sh --all</c> gives
/// the other tests the newest one.
/// </summary>
public sealed class OldestServerTests
{
    private static readonly Dictionary<string, Func<Task>> Tests = new(StringComparer.Ordinal)
    {
        ["transport"] = new TransportRuleTests().It_keeps_the_rules_of_transports,
        ["permissions"] = new PermissionTests().Peers_converge_and_the_server_refuses_nothing_that_they_need,
        ["errors"] = new ServerErrorTests().Errors_are_read_in_order_before_the_answer_to_a_ping,
        ["archive"] = new ArchiveTests().A_peer_that_returns_gets_what_it_missed,
        ["outage"] = new ArchiveTests().An_outage_is_told_once_and_made_up_for,
        ["archive permissions"] = static () => new ArchivePermissionTests().The_permissions_of_the_guide_are_enough(inbox: null),
        ["erasure"] = new ArchiveErasureTests().A_short_session_does_not_put_erased_data_back,
        ["compaction"] = new ArchiveCompactionTests().Fast_compaction_of_interleaved_feeds_writes_little_and_keeps_their_tails,
        ["limits"] = static () => new ArchiveLimitTests().An_archive_is_read_from_a_server_that_limits_the_size_of_requests(3),
        ["cluster"] = new ArchiveClusterTests().Updates_cuts_and_new_readers_work_after_a_server_was_killed,
        ["leaf nodes"] = new LeafNodeTests().Sites_go_on_while_their_uplinks_are_cut_and_meet_through_the_archive,
    };

    public static TheoryData<string> Names => [.. Tests.Keys];

    [Theory, Slow]
    [MemberData(nameof(Names))]
    public async Task The_test_passes_there_too(string name)
    {
        NatsServer.UsesInstalled.Value = true;
        await Tests[name]();
    }
}
