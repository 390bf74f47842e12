using System.Reflection;
using Scuttlegen;

namespace ReleaseProgram;

/// <summary>
/// Logs an update even if a guard refuses it. The frozen results are those of logs that hold such updates. No public method writes them,
/// and this program is also compiled away from the repository, so it calls the store's core by reflection.
/// </summary>
internal static class EarlierWriter
{
    public static void DispatchUnchecked<TState>(this Store<TState> store, params IGossipAction[] actions)
    {
        var driver = typeof(Store<TState>).GetProperty("Driver", BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(store)!;
        var group = driver.GetType().GetMethod("JoinSynchronous")!.Invoke(driver, [actions]);
        var write = driver.GetType().GetMethods().Single(static method => method is { Name: "Write", IsGenericMethod: false });
        var kind = typeof(ActionGroup).GetField("KindIndex", BindingFlags.Static | BindingFlags.NonPublic)!.GetValue(null);
        write.Invoke(driver, [kind, group, false]);
    }
}
