using System.Diagnostics;

namespace Scuttlegen;

/// <summary>
/// The ambient values of the code that has registered a callback. The callback runs with these, whoever causes the call, as one of
/// <see cref="CancellationToken.Register(Action)"/> does. If that code has suppressed their flow, the callback gets those of its caller.
/// </summary>
internal readonly struct CallbackContext
{
    private readonly ExecutionContext? _context;

    private CallbackContext(ExecutionContext? context) => _context = context;

    /// <summary>Takes the present values. Leaves out the trace, which would otherwise grow for as long as the callback is used.</summary>
    /// <param name="addValues">Sets further values, which only the callback sees.</param>
    public static CallbackContext Capture(Action? addValues = null)
    {
        if (ExecutionContext.Capture() is not { } present) return default;
        try
        {
            Activity.Current = null;
            addValues?.Invoke();
            return new CallbackContext(ExecutionContext.Capture());
        }
        finally
        {
            ExecutionContext.Restore(present);
        }
    }

    /// <summary>Returns a function that runs the given one with the present values.</summary>
    [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(function))]
    public static Func<T, TResult>? Bind<T, TResult>(Func<T, TResult>? function)
    {
        if (function is null) return null;
        var context = Capture();
        return argument =>
        {
            TResult result = default!;
            context.Run(given => result = function(given), argument);
            return result;
        };
    }

    public void Run<T>(Action<T> callback, T argument)
    {
        if (_context is null)
        {
            callback(argument);
        }
        else if (ExecutionContext.Capture() is { } callers)
        {
            // Unlike ExecutionContext.Run, this needs no object for the argument.
            ExecutionContext.Restore(_context);
            try
            {
                callback(argument);
            }
            finally
            {
                ExecutionContext.Restore(callers);
            }
        }
        else
        {
            // The caller has suppressed the flow. Only this method can restore such a context.
            ExecutionContext.Run(_context, static call => Call(((Action<T>, T))call!), (callback, argument));
        }

        static void Call((Action<T> Callback, T Argument) call) => call.Callback(call.Argument);
    }
}
