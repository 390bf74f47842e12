using Scuttlegen;

namespace Chat;

/// <summary>
/// Says which updates are valid. All peers ignore the others, also those that a changed program sends. Signatures prove who wrote an
/// update, so nobody can change the message of somebody else.
/// </summary>
public static class RoomRules
{
    public const int MaxTextLength = 4000;
    public const int MaxNameLength = 40;
    public const int MaxPictureBytes = 10 * 1024 * 1024;

    [Verifier]
    public static bool IsReadable(Said action, Update update) => IsText(action.Text, MaxTextLength);

    [Verifier]
    public static bool IsReadable(Shown action, Update update) => IsText(action.Text, MaxTextLength);

    [Verifier]
    public static bool IsOwn(Edited action, Update update) =>
        action.Message.Source.Peer == update.Source.Peer && IsText(action.Text, MaxTextLength);

    [Verifier]
    public static bool IsOwn(Deleted action, Update update) => action.Message.Source.Peer == update.Source.Peer;

    /// <summary>A message with a stamp from the future would stay below all that is said later.</summary>
    [Verifier]
    public static bool IsOwn(Restored action, Update update) =>
        action.Message.Source.Peer == update.Source.Peer && action.Message < update.Stamp && IsText(action.Earlier.Text, MaxTextLength);

    [Verifier]
    public static bool IsName(Introduced action, Update update) => IsText(action.Name, MaxNameLength) && !action.Name.Any(char.IsControl);

    [Verifier]
    public static bool IsName(RoomNamed action, Update update) => IsText(action.Name, MaxNameLength) && !action.Name.Any(char.IsControl);

    private static bool IsText(string text, int maxLength) => text.Length <= maxLength && !string.IsNullOrWhiteSpace(text);
}
