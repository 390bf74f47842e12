using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Contract;

/// <summary>One thing that is not as it was shipped.</summary>
/// <param name="Path">The member, reached from the action: <c>Line.Price</c>.</param>
/// <param name="Change">What became of it, as the middle of a sentence.</param>
/// <param name="Consequence">What that does to whom.</param>
/// <param name="WayOut">What to do about it.</param>
internal sealed record LayoutChange(string Path, string Change, string Consequence, string WayOut)
{
    /// <summary>Whether a default is all that is missing.</summary>
    public bool NeedsDefault { get; init; }

    /// <summary>How the contract accepts the change, if only the author can tell whether the bytes keep their meaning.</summary>
    public Amendment? Amendment { get; init; }

    /// <summary>The enum whose values a code fix can give their shipped numbers again.</summary>
    public EnumNode? Pinned { get; init; }

    /// <param name="place">Where it is reported.</param>
    /// <param name="owner">The kind, or the name of the store.</param>
    /// <param name="shipped">The shipped layout.</param>
    /// <param name="linesOf">Prints the lines of the kind or state with a layout.</param>
    public Diagnostic ToDiagnostic(
        Location? place, string owner, LayoutNode shipped, Func<LayoutNode, IEnumerable<(string Key, string Line)>> linesOf)
    {
        var properties = ImmutableDictionary<string, string?>.Empty;
        if (Amendment is { } amendment)
        {
            var edits = linesOf(LayoutDetails.Rewrite(shipped, amendment.Replace)).Except(linesOf(shipped)).ToList();
            properties = properties
                .Add(FixProperties.Title, amendment.Title)
                .Add(FixProperties.File, WireContract.ShippedName)
                .Add(FixProperties.Kind, string.Join("\n", edits.Select(static edit => edit.Key)))
                .Add(FixProperties.Line, string.Join("\n", edits.Select(static edit => edit.Line)));
        }

        if (Pinned is { } values)
            properties = properties.Add(FixProperties.Enum, values.Type).Add(FixProperties.Numbers, values.PrintValues());
        var rule = NeedsDefault ? ContractDescriptors.AppendedWithoutDefault : ContractDescriptors.IncompatibleLayout;
        return Diagnostic.Create(rule, place, properties, Path, owner, Change, Consequence, WayOut);
    }
}

/// <summary>A correction of the shipped contract.</summary>
/// <param name="Title">The title of the code fix.</param>
/// <param name="Replace">Is called with each node of the shipped layout, and returns what takes its place.</param>
internal sealed record Amendment(string Title, Func<LayoutNode, LayoutNode> Replace);

/// <summary>The names of the properties that diagnostics pass to the code fixes.</summary>
internal static class FixProperties
{
    /// <summary>The keys of the lines to set or remove, one in each line.</summary>
    public const string Kind = "Kind";

    /// <summary>The new lines, in the same order. Without them, the fix removes the line.</summary>
    public const string Line = "Line";

    /// <summary>The file that has the lines, if it is not the unshipped one.</summary>
    public const string File = "File";

    public const string Title = "Title";

    /// <summary>The metadata name of an enum.</summary>
    public const string Enum = "Enum";

    /// <summary>The shipped values of that enum: <c>Minor=0, Major=1</c>.</summary>
    public const string Numbers = "Numbers";
}
