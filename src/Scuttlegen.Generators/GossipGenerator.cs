using System.Globalization;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Layouts;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Outlines;
using Scuttlegen.Generators.Reach;
using Scuttlegen.Generators.Tables;
using Scuttlegen.Generators.Values;

namespace Scuttlegen.Generators;

/// <summary>
/// Generates the codec of each <c>[GossipAction]</c> type, the members of each <c>[GossipStore]</c> class, and the operations of each <c>[CrdtState]</c> record. Findings
/// come from <see cref="GossipAnalyzer"/>, which runs the same extraction with locations.
/// </summary>
[Generator(LanguageNames.CSharp)]
public sealed class GossipGenerator : IIncrementalGenerator
{
    internal const string ActionSuffix = ".GossipAction.g.cs";
    internal const string StoreSuffix = ".GossipStore.g.cs";
    internal const string StateSuffix = ".State.GossipStore.g.cs";
    internal const string CrdtStateSuffix = ".CrdtState.g.cs";
    internal const string RowSuffix = ".Row.g.cs";
    internal const string RightSuffix = ".Right.g.cs";
    internal const string DispatchSuffix = ".Dispatch.GossipStore.g.cs";
    internal const string RulesSuffix = ".Rules.GossipStore.g.cs";
    internal const string ContractSuffix = "-Contract.GossipStore.g.cs";
    internal const string RegistrationSuffix = ".Registration.GossipStore.g.cs";

    private static readonly Encoding Utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);

    /// <inheritdoc/>
    public void Initialize(IncrementalGeneratorInitializationContext context)
    {
        // Steps pass on classes. For each struct, such as the nested tuples of Combine, the compiler's process would have to translate the
        // pipeline's generic code to machine code once more.

        // 1. All that is marked. A reader for each driver, not for each generator: an editor has one generator for many projects.
        var declared = context.CompilationProvider.Select(new DeclarationReader().Read).WithTrackingName(TrackingNames.Declarations);

        // 2. Each action and each type of presence, by itself: its codec. One file has the codecs of the types that they hold, each once.
        var shipped = ShippedKinds.Of(context);
        var actions = declared.Combine(shipped)
            .SelectMany(static (pair, _) => pair.Left.Actions.Select(pair.Right.Apply).Concat(pair.Left.PresencesAndReasons))
            .Select(static (action, _) => ActionEmitter.Emit(action))
            .WithTrackingName(TrackingNames.Actions);
        context.RegisterSourceOutput(actions, static (output, action) => Add(output, action.HintName + ActionSuffix, action.Source));
        var shared = actions.Collect().Select(static (all, _) => SharedCodecs.Emit(all.SelectMany(static action => action.Shared)));
        context.RegisterSourceOutput(shared, static (output, source) =>
        {
            if (source is not null) Add(output, SharedCodecs.FileName, source);
        });

        // 3. Stores matched with reducers and with what they need to know of actions.
        var stores = declared.Select(static (all, _) => StoreFaultFinder.Bind(all));
        var bindings = stores.SelectMany(static (stores, _) => stores.Bindings).WithTrackingName(TrackingNames.Bindings);
        context.RegisterSourceOutput(bindings, static (output, binding) =>
            Add(output, binding.Store.Declaration.HintName + ContractSuffix, ContractEmitter.Emit(binding)));
        var shapes = bindings.Select(static (binding, _) => StoreShape.Of(binding))
            .Combine(shipped)
            .Select(static (pair, _) => pair.Right.Apply(pair.Left));
        context.RegisterSourceOutput(shapes, static (output, binding) =>
        {
            Add(output, binding.Store.Declaration.HintName + StoreSuffix, StoreEmitter.Emit(binding));
            if (binding.Store.DispatchClass is not null)
                Add(output, binding.Store.Declaration.HintName + DispatchSuffix, DispatchEmitter.EmitExtensions(binding));
        });
        RetiredKindOutputs.Register(context, shapes);
        var rights = declared.SelectMany(static (all, _) => all.LateRights);
        context.RegisterSourceOutput(rights, static (output, right) =>
            Add(output, right.Declaration.HintName + RightSuffix, LateRightEmitter.Emit(right)));

        // 4. The state's codec depends on the state alone, and those of its earlier versions on what they take.
        var states = bindings.SelectMany(static (binding, _) => StateEmitter.FilesOf(binding)).WithTrackingName(TrackingNames.States);
        context.RegisterSourceOutput(states, static (output, state) =>
        {
            var version = state.Version is { } earlier ? ".Version" + earlier.ToString(CultureInfo.InvariantCulture) : "";
            Add(output, state.Declaration.HintName + version + StateSuffix, StateEmitter.Emit(state));
        });

        // 5. The registration depends on the store alone, so that it stays while actions come and go.
        var registrations = stores.SelectMany(static (bound, _) => Registrations.Of(bound)).WithTrackingName(TrackingNames.Registrations);
        context.RegisterSourceOutput(registrations, static (output, registration) =>
            Add(output, registration.HintName + RegistrationSuffix, RegistrationEmitter.Emit(registration)));

        // 6. Each CRDT state and each row, by itself.
        var crdtStates = declared.SelectMany(static (all, _) => all.CrdtStates).WithTrackingName(TrackingNames.CrdtStates);
        context.RegisterSourceOutput(crdtStates, static (output, state) =>
            Add(output, state.Declaration.HintName + CrdtStateSuffix, CrdtStateEmitter.Emit(state)));
        var rows = declared.SelectMany(static (all, _) => all.Rows).WithTrackingName(TrackingNames.Rows);
        context.RegisterSourceOutput(rows, static (output, row) => Add(output, row.Declaration.HintName + RowSuffix, RowEmitter.Emit(row)));

        // 7. What there was to see, for the analyzer of what other generators add.
        var seen = declared.Select(static (all, _) => SeenModel.Join(all.Seen)).WithTrackingName(TrackingNames.Seen);
        context.RegisterSourceOutput(seen, static (output, seen) =>
        {
            if (seen.Declarations.Count > 0) Add(output, SeenEmitter.FileName, SeenEmitter.Emit(seen.Declarations));
        });

        // 8. The codecs of the elements, keys and values of CRDTs.
        var values = ValueOutputs.Register(context);

        // 9. Hashes of the code that stores run, by which peers know whether they run the same rules.
        RulesOutputs.Register(context, declared, stores, values);

        // 10. Outlines of what has errors, so that one mistake gives one error.
        OutlineOutputs.Register(context, declared, stores);

        // 11. In a web application, the JSON of CRDTs.
        ResponseOutputs.Register(context);
    }

    /// <summary>Whether a file is one that this generator writes.</summary>
    internal static bool IsGenerated(SyntaxTree tree) =>
        tree.FilePath.EndsWith(ActionSuffix, StringComparison.Ordinal)
        || tree.FilePath.EndsWith(StoreSuffix, StringComparison.Ordinal)
        || tree.FilePath.EndsWith(CrdtStateSuffix, StringComparison.Ordinal)
        || tree.FilePath.EndsWith(RightSuffix, StringComparison.Ordinal)
        || tree.FilePath.EndsWith(RowSuffix, StringComparison.Ordinal)
        || tree.FilePath.EndsWith(ValueEmitter.FileName, StringComparison.Ordinal)
        || tree.FilePath.EndsWith(SharedCodecs.FileName, StringComparison.Ordinal);

    internal static void Add(SourceProductionContext output, string hintName, string source) =>
        output.AddSource(hintName, SourceText.From(source, Utf8));
}

/// <summary>The pipeline's steps, for tests of their caching.</summary>
internal static class TrackingNames
{
    public const string Declarations = "Scuttlegen.Declarations";
    public const string Actions = "Scuttlegen.Actions";
    public const string Bindings = "Scuttlegen.Bindings";
    public const string States = "Scuttlegen.States";
    public const string Registrations = "Scuttlegen.Registrations";
    public const string CrdtStates = "Scuttlegen.CrdtStates";
    public const string Rows = "Scuttlegen.Rows";
    public const string Seen = "Scuttlegen.Seen";
    public const string Values = "Scuttlegen.Values";
}
