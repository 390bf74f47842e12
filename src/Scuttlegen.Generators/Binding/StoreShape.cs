using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>Removes from a binding what only its contract needs: the hashes of methods, and the layouts of actions.</summary>
internal static class StoreShape
{
    public static StoreBinding Of(StoreBinding binding) => binding with
    {
        Kinds = binding.Kinds.ConvertAll(Of),
        LocalKinds = binding.LocalKinds.ConvertAll(Of),
        VersionedKinds = binding.VersionedKinds.ConvertAll(Of),
        Genesis = binding.Genesis is null ? null : Of(binding.Genesis),
    };

    private static KindBinding Of(KindBinding kind) => kind with
    {
        Action = kind.Action with { Layout = "" },
        Slices = kind.Slices.ConvertAll(static slice => slice with { Reducer = Of(slice.Reducer) }),
        Root = kind.Root is null ? null : Of(kind.Root),
        Hooks = Of(kind.Hooks),
        Upcasts = kind.Upcasts.ConvertAll(static upcast => upcast with { CodeHash = "" }),
    };

    private static KindHooks Of(KindHooks hooks) => new(
        hooks.Guards.ConvertAll(static bound => bound with { Guard = bound.Guard with { CodeHash = "" } }),
        hooks.Verifiers.ConvertAll(Of),
        hooks.Signer is null ? null : Of(hooks.Signer),
        hooks.Admissions.ConvertAll(Of));

    private static ReducerModel Of(ReducerModel reducer) => reducer with { CodeHash = "" };

    private static HookModel Of(HookModel hook) => hook with { CodeHash = "" };
}
