using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Draws;

/// <summary>One draw of a reducer or guard. A helper that is called twice gives two.</summary>
internal sealed class DrawCall(string path, string text, Location place, ImmutableHashSet<DrawCall> earlier)
{
    /// <summary>Stands for the method if the context goes to code that the build cannot follow.</summary>
    public const string Unseen = "?";

    /// <summary>Stands for a part of a name that is no constant.</summary>
    public const string Computed = "{}";

    /// <summary>Empty for an unnamed draw; <c>/card</c> for a draw from <c>context["card"]</c>.</summary>
    public string Path => path;

    /// <summary>The method, and where its result goes, as the contract records them: <c>NewGuid:card.Id</c>.</summary>
    public string Text => text;

    public Location Place => place;

    /// <summary>The draws that may run before the first run of this one.</summary>
    public ImmutableHashSet<DrawCall> Earlier => earlier;

    /// <summary>The draws of the outermost loop around this one. All of them may run before its next round.</summary>
    public IReadOnlyList<DrawCall> Loop { get; set; } = [];

    public bool HasConstantName => !path.Contains(Computed);

    public static string MethodOf(string text) => text.Split(':')[0];

    public static bool HasTarget(string text) => text.Contains(":");

    public static string Describe(string text) => text.Split(':') switch
    {
        [Unseen, ..] => "a use of the context that may draw",
        [var method, var target] => $"'{method}' for '{target}'",
        _ => $"'{text}'",
    };
}
