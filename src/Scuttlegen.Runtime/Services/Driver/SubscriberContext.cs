using System.Globalization;

namespace Scuttlegen;

/// <summary>
/// Gives one subscriber its ambient values. These are the values of the code that has subscribed, with one exception: the thread of a user
/// interface has a language of its own, which the user can switch. A call on a thread that has set its cultures uses them.
/// </summary>
/// <param name="delivery">The subscriber's delivery. Create this object on the thread that subscribes.</param>
/// <param name="addValues">Sets further values, which only the subscriber sees.</param>
internal sealed class SubscriberContext(Delivery delivery, Action? addValues)
{
    private static readonly AsyncLocal<object?> Probe = new();

    // An immediate call is a part of the dispatch, and keeps the dispatcher's values.
    private readonly CallbackContext _values = delivery.IsImmediate ? default : CallbackContext.Capture(addValues);
    private readonly bool _hasValues = delivery.IsPosted && HasValues();

    // The thread on which the delivery's synchronization context ran at the subscription, if it did. A context that later runs on another
    // thread, as that of a Blazor Server circuit does, only borrows its threads. Their cultures are not those of its user.
    private readonly Thread? _thread = delivery.IsCurrent ? Thread.CurrentThread : null;

    // Ask now: a thread that has ended throws when it is asked.
    private readonly bool _hasOwnThread = delivery.IsCurrent && !Thread.CurrentThread.IsThreadPoolThread;

    private static (CultureInfo Formats, CultureInfo Texts) Cultures
    {
        get => (CultureInfo.CurrentCulture, CultureInfo.CurrentUICulture);
        set
        {
            // A thread without a culture of its own must go on following the default of the process.
            if (value.Formats != CultureInfo.CurrentCulture) CultureInfo.CurrentCulture = value.Formats;
            if (value.Texts != CultureInfo.CurrentUICulture) CultureInfo.CurrentUICulture = value.Texts;
        }
    }

    /// <summary>
    /// Posts an action that calls <see cref="Run"/>. Most contexts run it with the values of the code that posts. These would hide the
    /// cultures of a user interface's thread. A thread of the pool has none, so it gets those of the subscriber.
    /// </summary>
    public void Post(Action action)
    {
        if (_hasOwnThread)
        {
            using (CleanContext.ForNewWork()) delivery.Post(action);
        }
        else
        {
            _values.Run(delivery.Post, action);
        }
    }

    public void Run<T>(Action<T> subscriber, T argument)
    {
        if (!delivery.IsPosted || (_thread is not null && _thread != Thread.CurrentThread)) _values.Run(subscriber, argument);
        else if (_hasValues) RunWithPresentCultures(subscriber, argument);
        else subscriber(argument);
    }

    // .NET has one shared context without values. Any other context becomes a new object when a value is set and removed again.
    private static bool HasValues()
    {
        var before = ExecutionContext.Capture();
        Probe.Value = Probe;
        Probe.Value = null;
        return ExecutionContext.Capture() != before;
    }

    // A context stays the same object if it gets a value that it holds already. A comparison with the default of the process would miss
    // a window that has set both to one language.
    private static bool IsSet(Action setAgain)
    {
        if (ExecutionContext.Capture() is not { } before) return true;
        setAgain();
        var isSet = ExecutionContext.Capture() == before;
        ExecutionContext.Restore(before);
        return isSet;
    }

    private void RunWithPresentCultures<T>(Action<T> subscriber, T argument)
    {
        var before = Cultures;
        var after = before;
        var hasFormats = IsSet(static () => CultureInfo.CurrentCulture = Cultures.Formats);
        var hasTexts = IsSet(static () => CultureInfo.CurrentUICulture = Cultures.Texts);
        try
        {
            _values.Run(Call, argument);
        }
        finally
        {
            if (after != before) Cultures = after;
        }

        void Call(T given)
        {
            if (hasFormats) CultureInfo.CurrentCulture = before.Formats;
            if (hasTexts) CultureInfo.CurrentUICulture = before.Texts;

            // A subscriber may switch the language of its window. Its own language must not stay on a thread that others share.
            var usesThreadCultures = Cultures == before;
            try
            {
                subscriber(given);
            }
            finally
            {
                if (usesThreadCultures) after = Cultures;
            }
        }
    }
}
