using System.Globalization;

namespace Scuttlegen;

/// <summary>Checks the values of options.</summary>
internal static class Option
{
    /// <summary>Throws if the value of an option is not allowed.</summary>
    /// <param name="isAllowed">Whether the value is allowed.</param>
    /// <param name="option">The name of the option.</param>
    /// <param name="allowed">The allowed values, for the message: "at least 1", for example.</param>
    /// <param name="given">The value.</param>
    /// <exception cref="ArgumentException">The value is not allowed. The message names the option and the allowed values.</exception>
    public static void Require(bool isAllowed, string option, string allowed, object? given)
    {
        if (!isAllowed)
        {
            throw new ArgumentException(
                string.Create(CultureInfo.InvariantCulture, $"The option {option} must be {allowed}, but is '{given}'."), option);
        }
    }
}
