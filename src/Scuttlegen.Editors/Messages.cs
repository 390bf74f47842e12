using System.Text.Json.Serialization;
using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>What the editor in the browser tells .NET.</summary>
/// <param name="Number">Counts the requests, from 1. A request is sent again if no answer comes.</param>
/// <param name="Base">
/// The number of the patch whose text the changes refer to. <see langword="null"/> if they refer to the result of the previous request,
/// because the editor has not waited for its answer.
/// </param>
/// <param name="Length">The length of that text.</param>
/// <param name="Changes">What the user has changed.</param>
internal sealed record Request(int Number, int? Base, int Length, IReadOnlyList<TextChange> Changes)
{
    /// <summary>What the user has formatted, in the text after the changes.</summary>
    public IReadOnlyList<TextFormat>? Formats { get; init; }

    /// <summary>The hash of the text before the changes. Only an idle editor sends it.</summary>
    public uint? Hash { get; init; }

    /// <summary>Whether the changes are a further piece of one large change.</summary>
    public bool Continues { get; init; }

    /// <summary>The selection after the changes; <see langword="null"/> if the editor does not have the focus.</summary>
    public Selection? Selection { get; init; }

    /// <summary>What to do after the changes.</summary>
    public Command? Command { get; init; }
}

/// <summary>A range of a text, whose caret is at <paramref name="Head"/>.</summary>
internal sealed record Selection(int Anchor, int Head);

internal enum Command
{
    Undo,
    Redo,
}

/// <summary>What .NET tells the editor: how its text becomes that of the store.</summary>
/// <param name="Number">Names the resulting text.</param>
/// <param name="Changes">The changes.</param>
/// <param name="Formats">The formats that differ after the changes, or all formats of <see cref="Text"/>.</param>
/// <param name="IsReadOnly">Whether the user may not type.</param>
/// <param name="Carets">The carets of others, in the resulting text.</param>
internal sealed record Patch(
    int Number, IReadOnlyList<TextChange> Changes, IReadOnlyList<TextFormat> Formats, bool IsReadOnly, IReadOnlyList<Caret> Carets)
{
    /// <summary>For a patch that answers no request, the number of the text that it changes.</summary>
    public int? Base { get; init; }

    /// <summary>The whole text, if the editor has to load it.</summary>
    public string? Text { get; init; }

    /// <summary>Where the user's own caret goes after an undo or redo.</summary>
    public int? OwnCaret { get; init; }
}

/// <summary>The selection of another user.</summary>
/// <param name="Anchor">The index at which it begins.</param>
/// <param name="Head">The index of the caret.</param>
/// <param name="Name">The user's name, if it is known.</param>
/// <param name="Hue">The user's colour, from 0 to 359.</param>
/// <param name="Place">Changes when the user moves the caret, but not when text is inserted before it.</param>
internal sealed record Caret(int Anchor, int Head, string? Name, int Hue, int Place);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(Request))]
[JsonSerializable(typeof(Patch))]
internal sealed partial class MessageJson : JsonSerializerContext;
