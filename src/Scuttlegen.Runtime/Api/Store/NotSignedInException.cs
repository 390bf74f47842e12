namespace Scuttlegen;

/// <summary>
/// A page asked for the store of its user, but the visitor is not signed in. The component <c>WithStore</c> then shows the content of its
/// parameter <c>Failed</c>, or nothing if that is not set, until somebody signs in.
/// </summary>
public sealed class NotSignedInException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">Says which store needs a user who is signed in.</param>
    public NotSignedInException(string message)
        : base(message)
    {
    }
}
