using System.Globalization;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Prints the overloads that a store has for each action. There may be thousands, so each is one call into the runtime, which checks the
/// arguments. None calls another: the compiler would try all overloads for each.
/// </summary>
internal static class DispatchEmitter
{
    public static void Emit(IndentedWriter writer, StoreBinding binding)
    {
        var store = binding.Store;
        foreach (var (kind, index) in binding.Kinds.Concat(binding.LocalKinds).Select(static (kind, index) => (kind, index)))
        {
            var action = kind.Action;
            if (GenericDispatchEmitter.Serves(store, action)) continue;

            // A cref cannot have type arguments.
            var cref = action.Type.IndexOf('<') < 0
                ? $"<see cref=\"{action.Type}\"/>"
                : $"<c>{action.ShortName.Replace("<", "&lt;").Replace(">", "&gt;")}</c>";
            var signer = $"<c>{kind.Hooks.Signer?.DisplayName}</c>";
            foreach (var method in new DispatchMethods(store, action.Type, cref).Of(DispatchMethods.ModeOf(kind), signer))
            {
                writer.Line().Line(method.Documentation);
                foreach (var mark in action.Marks) writer.Line(mark);
                writer.Line(
                    $"{(action.IsPublic || !store.IsPublic ? "public" : "internal")} {method.Result} {method.Name}({method.Parameters}) =>")
                    .Indent()
                    .Line($"{method.Target}({index.ToString(CultureInfo.InvariantCulture)}, {method.Arguments});")
                    .Unindent();
            }
        }
    }
}
