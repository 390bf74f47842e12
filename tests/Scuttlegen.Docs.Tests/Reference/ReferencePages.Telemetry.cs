using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Xunit;

namespace Scuttlegen.Docs.Tests.Reference;

/// <content>The page with metrics, traces and log messages, and the dashboard that shows the metrics.</content>
public sealed partial class ReferencePages
{
    [Fact]
    public void Telemetry()
    {
        var page = new Markdown(
            "Metrics, traces and log messages",
            """
            [Operate](../how-to/operate.md) says how to collect them, and what to do when one of them gives an alarm.
            """);
        page.Section(
            "Metrics",
            """
            All are in the meter `Scuttlegen` (`StoreTelemetry.MeterName`). Those of a host begin with `scuttlegen.rooms`, and have the
            attribute `scuttlegen.rooms.state`. The others have `scuttlegen.store.name`, and add up the rooms of a store.
            Gauges in seconds take their maximum instead.
            Most metrics are read when they are collected, so they cost nothing in between.
            """);
        page.Table(["metric", "kind", "unit", "what it measures", "name in Prometheus"], Instruments().Select(static metric => new[]
        {
            $"`{metric.Name}`", KindOf(metric), $"`{metric.Unit}`", metric.Description!, $"`{PrometheusNameOf(metric)}`",
        }));
        page.Section(
            "Values of attributes",
            """
            | attribute | values |
            | --- | --- |
            | `scuttlegen.store.problem` | the [problems](../how-to/operate.md#alarms) of a store |
            | `scuttlegen.sync.phase` | the [phases](../how-to/sync-status.md#phases) |
            | `scuttlegen.rooms.state` | the name of the type of the rooms' state |
            | `scuttlegen.event.name` | the names of [events](events.md) |
            | `error.type` | the [reasons of `FrameRefused`](events.md#reasons-of-framerefused) |
            | `network.io.direction` | `transmit`, `receive` |
            """);
        page.Section(
            "Traces",
            """
            The source is `Scuttlegen` (`StoreTelemetry.ActivitySourceName`). A name ends with that of the store, such as `dispatch board`.
            A failure has the attribute `error.type`. Updates of other peers have no traces.

            | trace | from when to when | attributes |
            | --- | --- | --- |
            | `open` | until the log is read and applied, and the transport joined | `scuttlegen.update.count` |
            | `dispatch` | `DispatchAsync`, until the update is durable. `Dispatch` waits for nothing, so it is not traced | `scuttlegen.action.kind` |
            | `cut` | `CutAsync`, or a compaction that was due, until it is durable | `scuttlegen.update.covered` |
            | `replay` | a replay after late updates, if it takes longer than 0.25 ms | `scuttlegen.update.replayed` |
            """);
        page.Section(
            "Log messages",
            """
            The ids never change. Messages of a store have the category `Scuttlegen.` and its name; the others have that of a package.
            On a host of rooms, a store's messages begin with the name of its room, which is also the value `Room` of their scope.
            [Events](events.md) are logged too, and their page has their ids.
            """);
        foreach (var package in Messages().OrderBy(static message => message.Id).GroupBy(static message => message.Package))
        {
            page.Section($"Messages of `{package.Key}`");
            page.List(package.Select(static message => FormattableString.Invariant(
                $"{message.Id} `{message.Name}`, {message.Level}: {message.Text}")));
        }

        Repository.Match("docs/reference/telemetry.md", page.ToString());
    }

    [Fact]
    public void Each_log_message_has_an_id_of_its_own()
    {
        Assert.Distinct(Messages().Select(static message => message.Id).Concat(LoggedEvents().Select(static logged => logged.Id)));
        var events = PackageSource.PublicTypes.Where(static type => PackageSource.DerivesFrom(type, "StoreEvent")).Select(static type => type.Name);
        Assert.Equal(events.Order(), LoggedEvents().Select(static logged => logged.Name).Order());
        var withoutId = from file in Repository.Find("src", "*.cs")
                        where !file.Contains("/build/", StringComparison.Ordinal) && !file.Contains("/templates/", StringComparison.Ordinal)
                        from call in PlainLogCall().Matches(Repository.Read(file))
                        select $"{file}: {call.Value}";
        Assert.Empty(withoutId);
    }

    [Fact]
    public void The_dashboard_shows_only_metrics_that_exist()
    {
        var known = Instruments().SelectMany(static metric => metric.GetType().Name.StartsWith("Histogram", StringComparison.Ordinal)
            ? new[] { "_bucket", "_sum", "_count" }.Select(part => PrometheusNameOf(metric) + part)
            : [PrometheusNameOf(metric)]);
        var shown = PrometheusName().Matches(Repository.Read("docs/grafana-dashboard.json")).Select(static name => name.Value).ToHashSet();

        // Attributes look like metrics there.
        shown.ExceptWith(["scuttlegen_store_name", "scuttlegen_store_problem", "scuttlegen_event_name", "scuttlegen_rooms_state"]);
        Assert.NotEmpty(shown);
        Assert.Empty(shown.Except(known));
        Assert.Empty(known.Where(static name => name.StartsWith("scuttlegen_rooms_", StringComparison.Ordinal)).Except(shown));

        string[] guides = ["operate", "troubleshoot", "deploy-a-server"];
        var page = string.Concat(guides.Select(static guide => Repository.Read($"docs/how-to/{guide}.md")));
        Assert.Empty(PrometheusName().Matches(page).Select(static name => name.Value).Except(known)
            .Except(["scuttlegen_store_name", "scuttlegen_store_problem", "scuttlegen_event_name", "scuttlegen_sync_phase"]));
    }

    private static List<Instrument> Instruments()
    {
        var metrics = typeof(StoreTelemetry).Assembly.GetType("Scuttlegen.StoreMetrics", throwOnError: true)!;
        RuntimeHelpers.RunClassConstructor(metrics.TypeHandle);
        var ofHost = typeof(Rooms.RoomAccess).Assembly.GetType("Scuttlegen.Rooms.HostMetrics", throwOnError: true)!;
        using var meter = (Meter)ofHost.GetMethod("Observe")!.MakeGenericMethod(typeof(object)).Invoke(null, [null])!;
        var found = new ConcurrentQueue<Instrument>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Name == StoreTelemetry.MeterName) found.Enqueue(instrument);
        };
        listener.Start();

        // A tutorial may run a host meanwhile.
        return [.. found.DistinctBy(static metric => metric.Name).OrderBy(static metric => metric.Name, StringComparer.Ordinal)];
    }

    private static string KindOf(Instrument metric) => metric.GetType().Name.Split('`')[0] switch
    {
        "ObservableCounter" => "counter",
        "Histogram" => "histogram",
        _ => "gauge",
    };

    /// <summary>The name that OpenTelemetry gives to a metric in Prometheus: with its unit, and counters with "total".</summary>
    private static string PrometheusNameOf(Instrument metric)
    {
        var unit = metric.Unit switch { "s" => "_seconds", "By" => "_bytes", _ => "" };
        return metric.Name.Replace('.', '_') + unit + (KindOf(metric) == "counter" ? "_total" : "");
    }

    private static IEnumerable<(int Id, string Name, string Level, string Package, string Text)> Messages()
    {
        return from type in PackageSource.Types
               from method in type.GetMembers().OfType<IMethodSymbol>()
               let syntax = method.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() as MethodDeclarationSyntax
               where syntax is not null
               from attribute in syntax.AttributeLists.SelectMany(static list => list.Attributes)
               where attribute.Name.ToString() == "LoggerMessage"
               let values = attribute.ArgumentList!.Arguments.Select(static argument => argument.Expression).ToList()
               let text = (string)PackageSource.ModelOf(attribute).GetConstantValue(values[2]).Value!
               select (
                   IdOf(values[0]),
                   method.Name,
                   LevelOf(values[1]),
                   PackageSource.PackageOf(method),
                   text == "{Reason}" ? XmlDoc.Summary(method) : $"*{text}*");
    }

    /// <summary>The id and the level of each event in the log, from the table of the code.</summary>
    private static IEnumerable<(int Id, string Name, string Level)> LoggedEvents() =>
        from entry in PackageSource.Types.Single(static type => type is { Name: "EventLog", IsStatic: true }).GetMembers("Entries").Single()
            .DeclaringSyntaxReferences[0].GetSyntax().DescendantNodes().OfType<AssignmentExpressionSyntax>()
        let type = entry.Left.DescendantNodes().OfType<TypeOfExpressionSyntax>().Single().Type
        let values = ((TupleExpressionSyntax)entry.Right).Arguments
        select (IdOf(values[0].Expression), type.ToString(), LevelOf(values[1].Expression));

    private static int IdOf(ExpressionSyntax id) => int.Parse(id.ToString(), CultureInfo.InvariantCulture);

    private static string LevelOf(ExpressionSyntax level) => ((MemberAccessExpressionSyntax)level).Name.Identifier.Text;

    [GeneratedRegex(@"\.Log(Trace|Debug|Information|Warning|Error|Critical)\(")]
    private static partial Regex PlainLogCall();

    [GeneratedRegex("scuttlegen_[a-z_]+")]
    private static partial Regex PrometheusName();
}
