using Scuttlegen;

namespace ReleaseProgram;

public interface IForOwners;

[GossipAction("noted")]
public sealed partial record Noted(string Text);

[GossipAction("cleared")]
public sealed partial record Cleared : IForOwners;

[GossipAction("knocked")]
public sealed partial record Knocked(string Name) : IOpenAction;

/// <summary>A state that says who may write it.</summary>
public sealed record Notebook(AccessControl Access, string Text, string? LastKnock, string Title)
{
    public static Notebook Initial { get; } = new(AccessControl.Initial, "", null, "");
}

public static class NotebookReducers
{
    [Reducer]
    public static Notebook Begin(Notebook state, Genesis genesis) => state with { Title = genesis.Name };

    [Reducer]
    public static Notebook Note(Notebook state, Noted action) => state with { Text = state.Text + action.Text };

    [Reducer]
    public static Notebook Clear(Notebook state, Cleared action) => state with { Text = "" };

    [Reducer]
    public static Notebook Knock(Notebook state, Knocked action) => state with { LastKnock = action.Name };

    [Guard]
    public static bool IsByOwner(Notebook state, IForOwners action, ReplayContext context) => state.Access.IsOwner(context);
}

[GossipStore(typeof(Notebook), Name = "notebook", OrdersByClock = false)]
public sealed partial class NotebookStore;
