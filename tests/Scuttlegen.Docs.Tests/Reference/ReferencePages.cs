using Microsoft.CodeAnalysis;
using Xunit;

namespace Scuttlegen.Docs.Tests.Reference;

/// <summary>
/// Pages that are made from XML docs, so that nothing is missing there. Set <c>SCUTTLEGEN_ACCEPT_SNAPSHOTS=1</c> to write them anew, and
/// read the difference before you commit it.
/// </summary>
public sealed partial class ReferencePages
{
    [Fact]
    public void Options()
    {
        var page = new Markdown(
            "Options",
            """
            A store is configured where it is opened. Methods such as `UseSqlite` set what a package provides, and `with` sets everything
            else:

            ```csharp
            await using var store = await BoardStore.OpenAsync(o => o.UseSqlite("board.db") with { Room = "kitchen" });
            ```

            An invalid value throws an `ArgumentException`, whose message names the option and the values that it takes.
            The API calls a [compaction](../how-to/compact-the-log.md) a *cut*.
            """);
        page.Section("Methods that set options");
        page.Table(["method", "package", "what it does"], OptionMethods().Select(static method => new[]
        {
            $"`{NameOf(method)}({string.Join(", ", method.Parameters.Skip(1).Select(static parameter => parameter.Name))})`",
            $"`{PackageSource.PackageOf(method)}`",
            XmlDoc.Summary(method),
        }));
        foreach (var type in PackageSource.OptionTypes)
        {
            page.Section(
                $"`{type.Name}`",
                string.Join("\n\n", [$"{XmlDoc.Summary(type)} Package `{PackageSource.PackageOf(type)}`.", .. XmlDoc.Remarks(type)]));
            page.Table(["option", "type", "what it sets"], SettablePropertiesOf(type).Select(static property => new[]
            {
                $"`{property.Name}`", TypeOf(property), XmlDoc.Describe(property),
            }));
        }

        Repository.Match("docs/reference/options.md", page.ToString());
    }

    private static IEnumerable<IMethodSymbol> OptionMethods() =>
        from type in PackageSource.PublicTypes
        where type.IsStatic
        from method in type.GetMembers().OfType<IMethodSymbol>()
        where method is { DeclaredAccessibility: Accessibility.Public, IsExtensionMethod: true, ReturnType.Name: "StoreOptions" }
            && method.Parameters[0].Type is { Name: "StoreOptions" } or INamedTypeSymbol { TypeArguments: [{ Name: "StoreOptions" }] }
        let package = PackageSource.PackageOf(method)
        orderby package != "Scuttlegen.Runtime", package, method.Name
        select method;

    private static string NameOf(IMethodSymbol method) => method.Name + ListOf(method.TypeParameters);

    private static string ListOf(IEnumerable<ITypeParameterSymbol> parameters) =>
        parameters.Any() ? $"<{string.Join(", ", parameters.Select(static parameter => parameter.Name))}>" : "";

    private static IEnumerable<IPropertySymbol> SettablePropertiesOf(INamedTypeSymbol type) =>
        type.GetMembers().OfType<IPropertySymbol>()
            .Where(static property => property is { DeclaredAccessibility: Accessibility.Public, IsStatic: false, SetMethod: not null });

    private static string TypeOf(IPropertySymbol property) =>
        $"`{property.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat)}`";

    [Fact]
    public void Attributes()
    {
        var page = new Markdown(
            "Attributes",
            """
            Attributes tell the generator and the analyzers what your types and methods are. All are in the namespace `Scuttlegen`, unless
            the table names another one.
            """);
        page.Table(["attribute", "on", "what it says"], AttributeTypes().Select(static type => new[]
        {
            $"`[{NameOf(type)}{ListOf(type.TypeParameters)}]`"
                + (type.ContainingNamespace.ToDisplayString() is var space && space != "Scuttlegen" ? $" of `{space}`" : ""),
            TargetsOf(type),
            XmlDoc.Summary(type),
        }));
        page.Section("Properties");
        page.Table(["property", "type", "what it sets"], AttributeTypes().SelectMany(SettablePropertiesOf).Select(static property => new[]
        {
            $"`[{NameOf(property.ContainingType)}({property.Name} = …)]`", TypeOf(property), XmlDoc.Describe(property),
        }));
        Repository.Match("docs/reference/attributes.md", page.ToString());
    }

    /// <summary>The attributes that users write. Those for generated code are hidden from editors.</summary>
    private static IEnumerable<INamedTypeSymbol> AttributeTypes() =>
        PackageSource.PublicTypes.Where(static type => PackageSource.DerivesFrom(type, "Attribute")
            && !type.GetAttributes().Any(static attribute => attribute.AttributeClass?.Name == "EditorBrowsableAttribute"));

    private static string NameOf(INamedTypeSymbol attribute) => attribute.Name[..^"Attribute".Length];

    /// <summary>What an attribute may stand on, such as "method, property".</summary>
    private static string TargetsOf(INamedTypeSymbol attribute)
    {
        var usage = attribute.GetAttributes().Single(static usage => usage.AttributeClass?.Name == "AttributeUsageAttribute");
        return ((AttributeTargets)(int)usage.ConstructorArguments[0].Value!).ToString().ToLowerInvariant();
    }

    /// <summary>Which events stand together. A new event has to be added here.</summary>
    private static readonly (string Title, string[] Events)[] EventGroups =
    [
        ("Peers and the network",
        [
            "PeerJoined", "PeerLeft", "TransportConnected", "TransportDisconnected", "TransportTooNarrow", "FramesLost", "FrameRefused",
            "PeerBlocked", "DirectFramesRefused", "ArchiveFailed", "ArchiveReached",
        ]),
        ("Updates that change nothing",
        [
            "UpdateRefused", "UpdateNoLongerRefused", "ReducerThrew", "UpdateVoided", "UnknownKind", "UpdatesUndecryptable", "BodyVoided",
            "AdmissionThrew", "UpdatesInDoubt",
        ]),
        ("Peers that differ",
        [
            "DivergenceDetected", "DivergenceTraced", "DivergenceNotTraced", "PeerRulesDiffer", "UpgradeNeeded", "CommutationBroken",
            "StateNotHashed",
        ]),
        ("The authority", ["AuthorityPaused", "ConfirmationsLost", "PoisonUpdateRejected"]),
        ("Copied and restored storages", ["IncarnationChanged", "ForkDetected", "FeedFrozen", "UpdatesReissued", "UpdatesWithdrawn"]),
        ("Log compaction",
            [
                "LogCut", "UpdatesFollowCut", "CutNotReadable", "SnapshotLacksUpdates", "UpdatesLeftBehind", "BeginningMissing",
                "CutMissing", "SnapshotSuspect",
            ]),
        ("Failures of this store", ["SubscriberThrew", "HistoryHalted", "AppendFailed", "StoreFaulted"]),
    ];

    [Fact]
    public void Events()
    {
        var levels = LoggedEvents().ToDictionary(static logged => logged.Name, static logged => $"{logged.Level} {logged.Id}");
        var events = PackageSource.PublicTypes
            .Where(static type => PackageSource.DerivesFrom(type, "StoreEvent"))
            .ToDictionary(static type => type.Name);
        Assert.Equal(events.Keys.Order(), EventGroups.SelectMany(static group => group.Events).Order());

        var page = new Markdown(
            "Events",
            """
            A store tells what happens to it. `Message` describes each event in a sentence, and the store logs that sentence, too:

            ```csharp
            using var events = store.SubscribeToEvents(happened => Console.WriteLine(happened.Message));
            ```

            The first subscriber also gets what has happened since the store began to open, up to the last 4,096 events.
            [Troubleshooting](../how-to/troubleshoot.md) says what to do, and the API reference describes each member. An event with
            `Occurrences` is raised at 1, 2, 4, 8, … of them, so that a flood of causes gives no flood of events.
            """);
        foreach (var (title, names) in EventGroups)
        {
            page.Section(title, title == "Log compaction" ? "The API calls a compaction a `Cut`." : null);
            page.Table(["event", "log level and id", "what has happened", "what it carries"], from name in names select new[]
            {
                $"`{name}`",
                levels[name],
                XmlDoc.Describe(events[name]),
                string.Join(", ", PartsOf(events[name])),
            });
        }

        page.Section("Reasons of `FrameRefused`");
        page.Table(["`Refusal`", "why"], ValuesOf("Refusal"));
        Repository.Match("docs/reference/events.md", page.ToString());
    }

    private static IEnumerable<string> PartsOf(INamedTypeSymbol record)
    {
        // The compiler adds a constructor that copies.
        var constructor = record.InstanceConstructors
            .Single(static constructor => !constructor.IsImplicitlyDeclared || constructor.Parameters.IsEmpty);
        return constructor.Parameters.Select(static parameter => $"`{parameter.Name}`");
    }

    [Fact]
    public void Exceptions()
    {
        var page = new Markdown(
            "Exceptions",
            """
            Each message says what is wrong and what to do. Invalid arguments throw an `ArgumentException`, and a store that was disposed
            throws an `ObjectDisposedException`, as usual in .NET.
            """);
        var packages = PackageSource.PublicTypes
            .Where(static type => PackageSource.DerivesFrom(type, "Exception"))
            .GroupBy(PackageSource.PackageOf)
            .OrderBy(static package => package.Key != "Scuttlegen.Runtime")
            .ThenBy(static package => package.Key, StringComparer.Ordinal);
        foreach (var package in packages)
        {
            page.Section($"`{package.Key}`");
            page.Table(["exception", "is a", "when it is thrown"], package.Select(static type => new[]
            {
                $"`{type.Name}`", $"`{type.BaseType!.Name}`", XmlDoc.Describe(type),
            }));
        }

        foreach (var reasons in new[] { "FeedStorageError", "IndexedDbError" })
        {
            page.Section($"Values of `{reasons}`");
            page.Table(["value", "what is wrong"], ValuesOf(reasons));
        }

        Repository.Match("docs/reference/exceptions.md", page.ToString());
    }

    private static IEnumerable<string[]> ValuesOf(string enumeration) =>
        from value in PackageSource.PublicTypes.Single(type => type.Name == enumeration).GetMembers().OfType<IFieldSymbol>()
        select new[] { $"`{value.Name}`", XmlDoc.Describe(value) };
}
