using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class GuardRuleTests
{
    private const string HasRole = "s.Access.PersonOf(c).IsInRole(\"user:\"";
    private const string Reminder = "/* TODO: give each user this role */";

    [Theory]
    [InlineData("=> a.UserId == s.Manager;", "SCUT0040")]
    [InlineData("{ var who = a.UserId.Trim(); if (who != s.Manager) return false; return s.Access.MayWrite(c); }", "SCUT0040")]
    [InlineData("=> Is(s, a.UserId); static bool Is(Shop s, string who) => string.Equals(s.Manager, who);", "SCUT0040")]
    [InlineData("=> s.Voters.Contains(a.SentBy);", "SCUT0040")]
    [InlineData("=> a.IsAdmin || s.Voters.IsEmpty;", "SCUT0040")]
    [InlineData("=> a.UserId != s.Manager && a.UserId != \"\" && a.SentBy != default && !a.IsAdmin;", "")]
    [InlineData("=> s.Voters.Contains(a.Assignee) && s.Access.MayWrite(a.Assignee);", "")]
    [InlineData("=> a.SentBy == s.Owner && a.SentBy == s.Access.PersonOf(c).Id;", "")]
    [InlineData("=> a.SentBy == s.Owner; [Verifier] public static bool V(Acted a, Update u) => a.SentBy == u.Stamp.Source.Peer;", "")]
    [InlineData("=> s.Access.PersonOf(c).Name.ToUpperInvariant() == s.Manager;", "SCUT0041")]
    [InlineData("=> s.Access.PersonOf(c) is { Name: \"Ann\" };", "SCUT0041")]
    [InlineData("=> s.Access.PersonOf(c).Name != \"\";", "")]
    [InlineData("=> !s.Voters.Contains(c.Source.Peer);", "SCUT0042")]
    [InlineData("=> s.Voters.Any(voter => voter == c.Stamp.Source.Peer);", "SCUT0042")]
    [InlineData("=> s.Access.PersonOf(c.Source.Peer).Id == s.Owner || s.Access.IsOwner(c.Source.Peer);", "")]
    [InlineData("=> s.Deadline >= c.Timestamp;", "SCUT0043")]
    [InlineData("{ var late = c.Timestamp - s.Deadline; return late.TotalHours < 1; }", "SCUT0043")]
    [InlineData("=> a.PlacedAt <= s.Deadline;", "SCUT0043")]
    [InlineData("=> a.Due > c.Timestamp && a.Due < s.Deadline;", "")]
    public async Task A_guard_is_judged_by_what_it_relies_on(string body, string id) =>
        Assert.Equal(id, string.Concat((await FindAsync(Program(body))).Select(found => found.Id)));

    [Theory]
    [InlineData("=> a.UserId == s.Manager ? null : new Denied();", "SCUT0040")]
    [InlineData("=> a.UserId != s.Manager ? new Denied() : null;", "SCUT0040")]
    [InlineData("{ if (!a.IsAdmin) return No; return null; } static readonly Denied No = new();", "SCUT0040")]
    [InlineData("=> s switch { _ when a.UserId != s.Manager => new Denied(), _ => null };", "SCUT0040")]
    [InlineData("=> a.UserId == s.Manager ? More() : new Denied(); static IReason? More() => null;", "SCUT0040")]
    [InlineData("{ if (a.UserId == s.Manager) return new Denied(); return null; }", "")]
    [InlineData("=> c.Timestamp > s.Deadline ? new Denied() : null;", "SCUT0043")]
    public async Task A_reason_counts_as_a_refusal(string body, string id)
    {
        var source = Program(body).Replace("bool May", "IReason? May") + "public interface IReason; public record Denied : IReason;";
        Assert.Equal(id, string.Concat((await FindAsync(source)).Select(found => found.Id)));
    }

    [Theory]
    [InlineData("[Guard]", "[Guard(Since = 2)]", DiagnosticSeverity.Info)]
    [InlineData("HasAuthority = true", "HasAuthority = true, RequireRights = true", DiagnosticSeverity.Warning)]
    [InlineData("[GossipAction]", "[GossipAction, DispatchedBy(AccessRole.Writer)]", DiagnosticSeverity.Info)]
    [InlineData("[GossipAction]", "[GossipAction, DispatchedBy(AccessRole.Owner)]", null)]
    [InlineData("[Guard]", "[Guard(Until = 1)]", null)]
    [InlineData("[GossipAction]", "[LocalAction]", null)]
    [InlineData("HasAuthority = true", "HasAuthority = false", null)]
    public async Task The_declarations_decide_the_severity_whatever_the_preset(string before, string after, DiagnosticSeverity? severity)
    {
        var found = await FindAsync(Program("=> c.Timestamp <= s.Deadline;").Replace(before, after, StringComparison.Ordinal));
        Assert.Equal(severity, found.SingleOrDefault()?.Severity);
    }

    [Theory]
    [InlineData("SCUT0040", "a.SentBy == s.Owner", "s.Access.PersonOf(c).Id == s.Access.PersonOf(s.Owner).Id")]
    [InlineData("SCUT0040", "s.Access.IsOwner(a.SentBy)", "s.Access.IsOwner(c)")]
    [InlineData("SCUT0040", "a.Role == \"Boss\"", "s.Access.PersonOf(c).IsInRole(\"Boss\")")]
    [InlineData("SCUT0041", "s.Access.PersonOf(c).Name == s.Boss.Name", "s.Access.PersonOf(c).Id == s.Boss.Id")]
    [InlineData(
        "SCUT0042", "s.Last != c.Source.Peer", "(s.Last is { } key ? s.Access.PersonOf(key) : null)?.Id != s.Access.PersonOf(c).Id")]
    [InlineData("SCUT0040", "a.UserId == s.Manager", $"{HasRole} + s.Manager {Reminder})")]
    [InlineData("SCUT0040", "s.Manager != a.UserId ? false : true", $"!{HasRole} + s.Manager {Reminder}) ? false : true")]
    [InlineData("SCUT0040", "a.UserId.Equals(s.Manager ?? \"\")", $"{HasRole} + (s.Manager ?? \"\") {Reminder})")]
    [InlineData("SCUT0040", "s.Admins.Contains(a.UserId)", $"s.Admins.Any(id => {HasRole} + id {Reminder}))")]
    [InlineData("SCUT0043", "c.Timestamp.AddDays(1) <= s.Deadline", "c.ServerTime.AddDays(1) <= s.Deadline")]
    [InlineData("SCUT0043", "a.SentAt <= s.Deadline.UtcDateTime", "c.ServerTime.UtcDateTime <= s.Deadline.UtcDateTime")]
    [InlineData(
        "SCUT0043",
        "Fits(s, a); static bool Fits(Shop s, Acted a) => a.PlacedAt < s.Deadline",
        "Fits(s, a, c); static bool Fits(Shop s, Acted a, ReplayContext context) => context.ServerTime < s.Deadline")]
    public async Task The_fix_asks_for_the_person_or_the_time_of_the_verdict(string id, string before, string after)
    {
        var application = new Application([("Shop.cs", Program($"=> {before};"))]);
        Assert.Equal(1, await application.FixAllAsync(id));
        Assert.Equal(Program($"=> {after};"), await application.ReadAsync("Shop.cs"));
        Assert.Empty(await FindAsync(Program($"=> {after};")));
    }

    [Theory]
    [InlineData("SCUT0040", "=> a.UserId.Equals(s.Manager, StringComparison.OrdinalIgnoreCase);")]
    [InlineData("SCUT0041", "=> s.Access.PersonOf(c).Name == s.Manager;")]
    [InlineData("SCUT0043", """
        => Now(c) < s.Deadline;
        static DateTimeOffset Now(ReplayContext c) => c.Timestamp;
        [Reducer] public static Shop On(Shop s, Acted a, ReplayContext c) => s with { Deadline = Now(c) };
        """)]
    public async Task No_fix_is_offered_that_would_change_more(string id, string body) =>
        Assert.Empty(await new Application([("Shop.cs", Program(body))]).OffersAsync(id));

    private static async Task<IEnumerable<Diagnostic>> FindAsync(string source)
    {
        var program = Presets.Apply("Strict", Programs.Compile(("Shop.cs", source)));
        Assert.Empty(Analysis.OfCompiledProgram(program.GetDiagnostics(TestContext.Current.CancellationToken)));
        return await Analysis.RunAsync(program, analyzers: [new ReducerAnalyzer()]);
    }

    private static string Program(string body) => $$"""
        using System;
        using System.Collections.Immutable;
        using System.Linq;
        using Scuttlegen;
        using Scuttlegen.People;

        public sealed record Shop(
            AccessControl Access, string Manager, PeerId Owner, PeerId? Last, Person Boss, ImmutableArray<PeerId> Voters,
            DateTimeOffset Deadline, ImmutableArray<string> Admins);

        [GossipAction] public sealed partial record Acted(
            string UserId, PeerId SentBy, PeerId Assignee, bool IsAdmin, string Role, DateTimeOffset PlacedAt, DateTimeOffset Due,
            DateTime SentAt);

        [GossipStore(typeof(Shop), HasAuthority = true)] public sealed partial class ShopStore
        {
            [Guard] public static bool May(Shop s, Acted a, ReplayContext c) {{body}}
        }
        """.ReplaceLineEndings("\n");
}
