using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Tables;

/// <summary>
/// One change of a bound list, as forms see it. A combo box over the list deselects a row that changes or moves, and writes
/// <see langword="null"/> into the form that holds its selected value. The user has not made that edit, so the form must not save it.
/// </summary>
/// <remarks>
/// Only the control knows both list and form. It writes from within the list's event, so the thread connects the two. This class is public
/// for the lists of other packages.
/// </remarks>
/// <param name="isListed">Whether a row of the changed list has a value.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LookupChange(Predicate<object> isListed)
{
    // The namespaces of Avalonia, WPF and Windows Forms, .NET MAUI, Uno, and WinUI with the code that calls its native controls.
    private static readonly string[] Frameworks = ["Avalonia.", "System.Windows.", "Microsoft.Maui.", "Microsoft.UI.", "ABI.", "WinRT."];

    [ThreadStatic]
    private static LookupChange? _current;

    private Action? _restore;

    /// <summary>Makes the controls select the kept values again. Call it once the list has changed.</summary>
    public Action? Reselect { get; private set; }

    /// <summary>The application's choice for the list: see <see cref="BoundRows{TRow}.KeepsFormValues"/>.</summary>
    public bool? KeepsFormValues { get; init; }

    /// <summary>Whether a form must keep a value that is being cleared.</summary>
    /// <param name="value">The value.</param>
    /// <param name="checkLevel">The check level of the form's row.</param>
    /// <param name="restore">If so, this is called when <see cref="Run"/> ends.</param>
    /// <param name="reselect">If so, this becomes a part of <see cref="Reselect"/>.</param>
    internal static bool Keeps(object? value, int checkLevel, Action restore, Action reselect) =>
        value is not null && _current?.TryKeep(value, checkLevel, restore, reselect) == true;

    /// <summary>The value of <see cref="KeepsFormValues"/> if the application has made no choice.</summary>
    internal static bool? DefaultAt(int checkLevel) => checkLevel >= 7 ? true : null;

    /// <summary>Raises events of the list.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public void Run(Action raise)
    {
        ArgumentNullException.ThrowIfNull(raise);
        var outer = _current;
        _current = this;
        try
        {
            raise();
        }
        finally
        {
            _current = outer;
            Interlocked.Exchange(ref _restore, null)?.Invoke();
        }
    }

    /// <summary>
    /// Programs of 0.6.0 rely on this guess, so it stays for those that make no choice. It looks for a known toolkit in the calls between
    /// <see cref="Run"/> and the setter. If the stack has no names, as in some native builds, the form keeps its value.
    /// </summary>
    private static bool IsCalledByControl()
    {
        foreach (var frame in new StackTrace().GetFrames())
        {
            if (DiagnosticMethodInfo.Create(frame) is not { DeclaringTypeName: { } type } method) continue;
            if (type == typeof(LookupChange).FullName && method.Name == nameof(Run)) return false;
            if (Array.Exists(Frameworks, framework => type.StartsWith(framework, StringComparison.Ordinal))) return true;
        }

        return true;
    }

    private bool TryKeep(object value, int checkLevel, Action restore, Action reselect)
    {
        if (!isListed(value)) return false;
        var keeps = KeepsFormValues ?? DefaultAt(checkLevel) ?? IsCalledByControl();
        if (!keeps) return false;
        _restore += restore;
        Reselect += reselect;
        return true;
    }
}
