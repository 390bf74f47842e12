using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class RefusedEditTests
{
    private const string Guard = "[Guard] public static bool IsOpen(Note s, Typed a) => !s.IsLocked;";

    private const string Applies = """
        [Reducer] public static Note Type(Note s, Typed a, ReplayContext c) => s with { Text = s.Text.Apply(a.Edit, Dot.From(c)) };
        """;

    private const string Rejects = """
        [Reducer] public static Note Decide(Note s, Typed a, ReplayContext c) =>
            s with { Text = s.IsLocked ? s.Text.Reject(a.Edit, Dot.From(c)) : s.Text.Apply(a.Edit, Dot.From(c)) };
        """;

    // The note is locked while Bob types his first letter offline. His last update locks it again, which ends the wait.
    private const string OfflineTyping = """
        var network = new InMemoryNetwork();
        var link = network.Connect();
        var clock = new Clock();
        await using var ann = await Notes.OpenAsync(o => (o with { TimeProvider = clock }).AllowUnsigned().UseTransport(network.Connect()));
        await using var bob = await Notes.OpenAsync(o => (o with { TimeProvider = clock }).AllowUnsigned().UseTransport(link));
        link.Disconnect();
        ann.Dispatch(new Locked(true));
        clock.Seconds++;
        bob.Dispatch(new Typed(bob.State.Text.PrepareInsert(0, "T")));
        clock.Seconds++;
        ann.Dispatch(new Locked(false));
        clock.Seconds++;
        bob.Dispatch(new Typed(bob.State.Text.PrepareInsert(1, "he pump")));
        bob.Dispatch(new Locked(true));
        var synced = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var watch = ann.Subscribe(note => { if (note.IsLocked) synced.TrySetResult(note.Text.ToString()); });
        link.Reconnect();
        return await synced.Task;
        """;

    [Theory]
    [InlineData(Guard + Applies + " // here")]
    [InlineData(Guard + Rejects + " // here")]
    [InlineData("[Guard] public static bool IsOpen(Note s, object a) => !s.IsLocked;" + Applies + " // here")]
    [InlineData(Guard + "[Reducer] static ReplicatedText A(ReplicatedText s, Typed a, ReplayContext c) => B(s, a, Dot.From(c)); // here\n"
        + "static ReplicatedText B(ReplicatedText s, Typed a, Dot dot) => s.Apply(a.Edit, dot);")]
    [InlineData("[Guard] public static bool IsOpen(Note s, Locked a) => !s.IsLocked;" + Applies)]
    [InlineData("[Guard] public static bool HasEdit(Note s, Typed a) => a.Edit is not null;" + Applies)]
    [InlineData("[Guard] public static bool OfOtherStore(Tally s, Typed a) => s.Value > 0;" + Applies)]
    public Task A_guard_of_the_edit_is_reported_if_it_reads_the_state(string rules) =>
        RuleCheck.ReportsAtMarksAsync(RuleIds.GuardedEdit, NotesWith(rules));

    [Theory]
    [InlineData(RuleIds.GuardedEdit, "int", "false", "// here")]
    [InlineData(RuleIds.GuardedEdit, "int", "true", "")]
    [InlineData(RuleIds.RevokedEdit, "AccessControl", "false", "// here")]
    [InlineData(RuleIds.RevokedEdit, "AccessControl", "true", "")]
    [InlineData(RuleIds.RevokedEdit, "int", "false", "")]
    public Task Lists_are_reported_unless_the_store_has_an_authority(string id, string slice, string hasAuthority, string mark) =>
        RuleCheck.ReportsAtMarksAsync(id, $$"""
            public sealed record Plan({{slice}} Other, ReplicatedList<int> Steps);
            public sealed record Edited(ReplicatedList<int>.Edit Edit);
            [GossipStore(typeof(Plan), HasAuthority = {{hasAuthority}})] class Plans
            {
                [Guard] public static bool HasRoom(Plan s, Edited a) => s.Steps.Count < 10;
                [Reducer] public static Plan Edit(Plan s, Edited a, ReplayContext c) =>
                    s with { Steps = s.Steps.Apply(a.Edit, Dot.From(c), c.Stamp) }; {{mark}}
            }
            """);

    [Fact]
    public async Task The_fix_for_roles_raises_the_version_and_ends_the_errors()
    {
        var program = CrdtProgram.Of("""
            [GossipAction] public sealed partial record Typed(ReplicatedText.Edit Edit);
            public sealed record Note(AccessControl Access, ReplicatedText Text, bool IsLocked = false);
            [GossipStore(typeof(Note), Version = 3)] public sealed partial class Notes
            {
            """ + Guard + Applies + "}");
        await program.FixAllAsync(RuleIds.RevokedEdit);
        Assert.Contains("Version = 4, KeepsPlacesSince = 4)]", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
        await program.AssertCleanAsync();
    }

    [Fact]
    public async Task The_guard_hides_accepted_text() =>
        Assert.Equal("", await CrdtProgram.Of(NotesWith(Guard + Applies), OfflineTyping).RunAsync());

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Following_the_advice_shows_the_accepted_text(bool keepsOldLogs)
    {
        var versioned = (Guard + Applies).Replace("]", "(Until = 1)]", StringComparison.Ordinal)
            + Rejects.Replace("]", "(Since = 2), DrawsAs(\"Notes.Type(Typed)\")]", StringComparison.Ordinal);
        var program = CrdtProgram.Of(NotesWith(keepsOldLogs ? versioned : Rejects), OfflineTyping);
        await program.AssertCleanAsync();
        Assert.Equal("he pump", await program.RunAsync());
    }

    private static string NotesWith(string rules) => $$"""
        [GossipAction] public sealed partial record Typed(ReplicatedText.Edit Edit);
        [GossipAction] public sealed partial record Locked(bool IsLocked);
        public sealed record Note(ReplicatedText Text, bool IsLocked = false);
        [GossipStore(typeof(Note), Version = 2, OrdersByClock = true)] public sealed partial class Notes
        {
            [Reducer] public static Note Lock(Note s, Locked a) => s with { IsLocked = a.IsLocked };
            {{rules}}
        }
        public sealed class Clock : TimeProvider
        {
            public int Seconds { get; set; }
            public override DateTimeOffset GetUtcNow() => new(2026, 1, 1, 0, 0, Seconds, TimeSpan.Zero);
        }
        """;
}
