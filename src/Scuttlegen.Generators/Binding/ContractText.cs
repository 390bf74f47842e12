using System.Globalization;
using System.Text;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>The canonical description of a store: equal texts of equal code compute equal states from equal updates.</summary>
internal static class ContractText
{
    public const string Format = "scuttlegen contract 1";

    private static readonly char[] LineEnd = ['\n'];

    public static string[] LinesOf(StoreBinding binding) =>
        Write(binding.Store, [.. binding.Kinds, .. binding.VersionedKinds], binding.Genesis)
            .Split(LineEnd, StringSplitOptions.RemoveEmptyEntries);

    private static string Write(StoreModel store, IReadOnlyList<KindBinding> kinds, KindBinding? genesis)
    {
        var text = new StringBuilder();
        text.Append(Format).Append('\n');
        text.Append("store ").Append(Quote(store.StoreName)).Append('\n');
        text.Append("state ").Append(store.State.DisplayName).Append('\n');
        if (store.StateCodec is { } codec) text.Append("  canonical ").Append(codec.Layout).Append('\n');
        if (store.Version != 1) text.Append("version ").Append(store.Version.ToString(CultureInfo.InvariantCulture)).Append('\n');
        if (store.HasAuthority) text.Append("authority\n");
        if (store.KeepsPlacesSince > 0) text.Append(FormattableString.Invariant($"places since {store.KeepsPlacesSince}\n"));
        foreach (var migration in store.Migrations)
        {
            var place = "migration " + migration.From.ToString(CultureInfo.InvariantCulture);
            AppendCode(text, place, migration.StableName, takesContext: false, migration.CodeHash);
        }

        if (genesis is not null)
        {
            text.Append("genesis\n");
            AppendReducers(text, genesis);
        }

        foreach (var kind in kinds)
        {
            text.Append("kind ").Append(Quote(kind.Action.Kind)).Append(' ').Append(kind.Action.Layout);
            if (kind.WrittenBy is { } versions) text.Append(' ').Append(Describe(versions));
            text.Append('\n');
            foreach (var upcast in kind.Upcasts) AppendCode(text, "upcast", upcast.StableName, takesContext: false, upcast.CodeHash);
            AppendReducers(text, kind);
            foreach (var guard in ByName(kind.Hooks.Guards))
                AppendCode(text, guard.Slice is null ? "guard root" : "guard slice " + guard.Slice.Name, DrawNames.Of(guard, kind.Action), guard.Guard.TakesContext, guard.Guard.CodeHash);
            foreach (var verifier in kind.Hooks.Verifiers)
                AppendCode(text, "verifier", verifier.StableName, takesContext: false, verifier.CodeHash);
        }

        return text.ToString();
    }

    /// <summary>Names the versions: <c>as versions 1 to 3 write it</c>.</summary>
    public static string Describe(WrittenBy versions)
    {
        var text = versions.First == versions.Last ? "as version {0} writes it"
            : versions.Last == int.MaxValue ? "as version {0} and later ones write it"
            : "as versions {0} to {1} write it";
        return string.Format(CultureInfo.InvariantCulture, text, versions.First, versions.Last);
    }

    /// <summary>The order in which guards run changes no state, so it is not part of the contract.</summary>
    private static IEnumerable<GuardBinding> ByName(EquatableArray<GuardBinding> guards) => guards
        .Where(static bound => !bound.Guard.IsOnResult)
        .OrderBy(static bound => bound.Guard.StableName, StringComparer.Ordinal)
        .ThenBy(static bound => bound.Guard.ActionType, StringComparer.Ordinal)
        .Concat(guards.Where(static bound => bound.Guard.IsOnResult));

    private static void AppendReducers(StringBuilder text, KindBinding kind)
    {
        foreach (var slice in kind.Slices) AppendReducer(text, slice.Slice.Name, slice.Reducer, kind.Action);
        if (kind.Root is { } root) AppendReducer(text, null, root, kind.Action);
    }

    private static void AppendReducer(StringBuilder text, string? slice, ReducerModel reducer, ActionFacts action) =>
        AppendCode(text, slice is null ? "root" : "slice " + slice, DrawNames.Of(reducer, action, slice), reducer.TakesContext, reducer.CodeHash);

    private static void AppendCode(StringBuilder text, string place, string name, bool takesContext, string hash) =>
        text.Append("  ").Append(place).Append(": ")
            .Append(Quote(name))
            .Append(takesContext ? " with context" : "")
            .Append(hash.Length == 0 ? " of its assembly" : " sha256 " + hash).Append('\n');

    // Names come from users: a line break in one must not look like another line of the contract.
    public static string Quote(string name)
    {
        var text = new StringBuilder("\"", name.Length + 2);
        foreach (var c in name)
        {
            if (c is '"' or '\\') text.Append('\\').Append(c);
            else if (c < ' ') text.Append("\\u").Append(((int)c).ToString("x4", CultureInfo.InvariantCulture));
            else text.Append(c);
        }

        return text.Append('"').ToString();
    }
}
