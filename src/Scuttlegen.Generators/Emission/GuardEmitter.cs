using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Prints the guards of a kind: in the replay loop, where one that says no ends the update there, and by themselves, for whoever asks which
/// of them it was.
/// </summary>
internal static class GuardEmitter
{
    /// <summary>Prints the guards in the replay loop, around the reducers.</summary>
    public static void Emit(IndentedWriter writer, StoreModel store, KindBinding kind, Action emitReducers) =>
        Emit(writer, store, kind, emitReducers, _ => PlacesEmitter.Refusal(store, kind));

    /// <summary>Prints the member of the table that finds the guard which refuses an update; nothing for a store without guards.</summary>
    public static void EmitTableMembers(IndentedWriter writer, StoreBinding binding)
    {
        var kinds = binding.AllKinds;
        if (kinds.All(static kind => kind.Hooks.Guards.Count == 0)) return;
        var onState = Enumerable.Range(0, kinds.Count).Where(i => kinds[i].Hooks.Guards.Any(ReadsState))
            .Select(i => Extraction.Defaults.Literal(kinds[i].WrittenBy?.Kind ?? i)).Distinct().ToList();
        var isOnState = onState.Count == 0 ? "false" : $"global::System.Array.IndexOf(new[] {{ {string.Join(", ", onState)} }}, kind) >= 0";
        writer.Line("public override bool HasGuards => true;")
            .Line()
            .Line($"public override bool HasGuardOnState(int kind) => {isOnState};")
            .Line()
            .Line("public override string? FindRefusingGuard(")
            .Indent()
            .Line("in global::Scuttlegen.Runtime.LogEntry entry,")
            .Line($"{binding.Store.State.Name} state,")
            .Line("global::Scuttlegen.ReplayContext context)")
            .Unindent()
            .Open()
            .Line("var current = state;");
        PlacesEmitter.EmitOffer(writer, binding.Store);
        writer.Open("switch (entry.Kind)");
        for (var i = 0; i < kinds.Count; i++)
        {
            if (kinds[i].Hooks.Guards.Count == 0) continue;
            if (VersionEmitter.EmitCase(writer, binding.Store, kinds[i], i))
            {
                writer.Line();
                continue;
            }

            writer.Line($"var action = {ReplayEmitter.TodaysAction(kinds[i])};");
            Emit(writer, binding.Store, kinds[i], () => EmitResult(kinds[i]), static guard => $"return {guard};");
            writer.Line("return null;").Close().Line();
        }

        writer.Line("default:").Indent().Line("return null;").Unindent().Close().Close().Line();

        void EmitResult(KindBinding kind)
        {
            if (kind.Hooks.Guards.Any(static bound => bound.Guard.IsOnResult))
                ReplayEmitter.EmitReducers(writer, binding.Store, kind, isSelective: false);
        }
    }

    /// <summary>Prints the guards around the reducers.</summary>
    /// <param name="refuse">Returns the statement that ends the update, from the expression for the guard's name.</param>
    private static void Emit(IndentedWriter writer, StoreModel store, KindBinding kind, Action emitReducers, Func<string, string> refuse)
    {
        var guards = kind.Hooks.Guards.ToLookup(static bound => bound.Guard.IsOnResult);
        var count = 0;
        foreach (var bound in guards[false]) EmitGuard(bound);
        if (guards.Contains(true)) writer.Line("var before = current;");
        emitReducers();
        if (!guards.Contains(true)) return;

        // A guard may also throw, so the result is not the state until all have passed.
        writer.Line("var result = current;").Line("current = before;");
        foreach (var bound in guards[true]) EmitGuard(bound);
        writer.Line("current = result;");

        void EmitGuard(GuardBinding bound)
        {
            var guard = bound.Guard;
            if (guard.TakesContext) VersionEmitter.EmitEnter(writer, store, kind, DrawNames.Of(bound, kind.Action), guard.ReadsVersion);
            var name = guard.Refusal is null ? TableEmitter.Literal(guard.DisplayName) : "rule_" + Extraction.Defaults.Literal(count++);
            var refuses = guard.Refusal is not null ? $"{guard.Refusal} is {{ }} {name}"
                : guard.GivesReason ? $"Refuses({Call(bound, kind)}, context)"
                : "!" + Call(bound, kind);
            writer.Line($"if ({AuthorityEmitter.UnlessConfirmed(store, kind)}{refuses}) {refuse(name)}");
        }
    }

    private static bool ReadsState(GuardBinding bound) =>
        bound.Guard is { Reads: not { Count: 0 }, CallTarget: not "global::Scuttlegen.AccessControl.IsAllowed" };

    private static string Call(GuardBinding bound, KindBinding kind)
    {
        var (guard, slice) = bound;
        var state = slice is null ? "current" : "current." + slice.Access + (slice.IsNullable && !guard.AcceptsNullState ? "!" : "");
        var action = ReplayEmitter.ActionFor(guard.IsWide, guard.ActionType, kind);
        return $"{guard.CallTarget}({state}, {action}{(guard.TakesContext ? ", context" : "")})";
    }
}
