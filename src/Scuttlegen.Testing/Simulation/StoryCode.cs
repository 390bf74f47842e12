namespace Scuttlegen.Testing;

/// <summary>Writes a story as C# statements that repeat it.</summary>
internal static class StoryCode
{
    public static string Write(Story story, NetworkRun network, ApplicationVersion? old)
    {
        var newest = network.Newest;
        var arguments = new List<string>();
        if (newest.TransitionCode.Length > 0) arguments.Add($"transition: {newest.TransitionCode}");
        if (old is null) arguments.Add($"peers: {story.Peers.Length}");
        if (newest.DemandCode.Length > 0) arguments.Add($"invariant: {newest.DemandCode}");
        if (story.Links != new LinkFaults()) arguments.Add($"links: {CSharpLiteral.TryWrite(story.Links)}");
        var creation = $"new SimulatedNetwork<{newest.TypeArguments}>({string.Join(", ", arguments)})";
        if (network.AllowsExceptions) creation += " { AllowsExceptions = true }";
        var lines = new List<string> { $"var network = {creation};" };
        if (old is not null)
        {
            var keeps = old.DemandCode.Length > 0 ? $"keeps: {old.DemandCode}" : "";
            lines.AddRange(story.Peers.Select(isOld => isOld ? $"network.AddPeer<{old.TypeArguments}>({keeps});" : "network.AddPeer();"));
        }

        lines.AddRange(story.Steps.Select(step => step.ToCode(step.Action is { } action && old?.Knows(action) == true ? old : newest)));
        return string.Join('\n', lines);
    }
}
