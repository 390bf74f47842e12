using System.Reflection;
using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>Makes random actions of a store, for tests that do not say how.</summary>
internal static class RandomActions<TState>
{
    /// <exception cref="ArgumentException">An action has a member that cannot be made up.</exception>
    public static Func<Choices, SteppedReplica<TState>, int, object?> Of<TStore>()
    {
        var makers = ActionsOf(typeof(TStore)).Select(static action => RandomValues.MakerOf(action, Text.NameOf(action))).ToList();
        if (makers.Count == 0) return static (_, _, _) => null;
        return (choices, replica, _) =>
            new ActionPreparer<TState>(replica, choices, (random, known) => makers[random.Next(makers.Count)](random, known)).Prepare();
    }

    /// <summary>
    /// The actions that the store dispatches, in the order of their names. Those for persons and devices are left out: each store with
    /// access control has them, so they would change the runs of existing seeds, and lock peers out for good. A store has an interface
    /// for each action, or overloads if the action is obsolete.
    /// </summary>
    private static IEnumerable<Type> ActionsOf(Type store) => store
        .GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
        .Where(static method => method is { Name: "Dispatch" or "DispatchAsync", IsGenericMethod: false })
        .Select(static method => method.GetParameters()[0].ParameterType)
        .Concat(store.GetInterfaces().Where(face => face.DeclaringType == store).SelectMany(static face => face.GenericTypeArguments))
        .Where(DataMembers.IsAction)
        .Where(static type => type.Namespace != typeof(People.Person).Namespace)
        .Distinct()
        .OrderBy(static type => type.FullName, StringComparer.Ordinal);
}
