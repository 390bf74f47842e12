using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Scuttlegen.Rooms;

namespace Scuttlegen.Blazor;

/// <summary>
/// Signs the user of the surrounding <see cref="RoomSession{TStore}"/> out, after asking what becomes of unsent work, and then shows the
/// result. It speaks English, in elements of the class <c>sign-out</c>. For other words, render the session's phases yourself.
/// </summary>
/// <typeparam name="TStore">The store of a room.</typeparam>
public sealed class SignOutButton<TStore> : ComponentBase
    where TStore : class, IGossipStore
{
    [CascadingParameter]
    private RoomSession<TStore>? Session { get; set; }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        var session = Session ?? throw new InvalidOperationException($"Put the button inside a RoomSession of '{typeof(TStore).Name}'.");
        var stay = ("Stay signed in", EventCallback.Factory.Create(this, session.StaySignedIn));
        switch (session.Phase)
        {
            case SessionPhase.SignedIn:
                AddButtons(builder, ("Sign out", EventCallback.Factory.Create(this, () => session.SignOutAsync())));
                break;
            case SessionPhase.Asking:
                AddAlert(
                    builder,
                    "Some of your changes are unsent or were rejected, so they are only in this browser.",
                    ("Send them first", Choose(UnsentWork.Send)),
                    ("Keep them here", Choose(UnsentWork.Keep)),
                    ("Discard them", Choose(UnsentWork.Discard)),
                    stay);
                break;
            case SessionPhase.Sending:
                AddAlert(builder, "Waiting for the server.", stay);
                break;
            case SessionPhase.SigningOut:
                AddAlert(builder, "Signing out…");
                break;
            case SessionPhase.SignedOut when session.Failure is not null || session.HasKeptRooms:
                AddAlert(builder, session.Failure?.Message ?? "Your changes stay until you are back: some are unsent or were rejected.");
                break;
        }

        EventCallback Choose(UnsentWork unsent) => EventCallback.Factory.Create(this, () => session.SignOutAsync(unsent));
    }

    private static void AddAlert(RenderTreeBuilder builder, string text, params (string Text, EventCallback OnClick)[] buttons)
    {
        builder.OpenElement(0, "p");
        builder.AddAttribute(1, "class", "sign-out");
        builder.AddAttribute(2, "role", "alert");
        builder.AddContent(3, text);
        AddButtons(builder, buttons);
        builder.CloseElement();
    }

    private static void AddButtons(RenderTreeBuilder builder, params (string Text, EventCallback OnClick)[] buttons)
    {
        foreach (var (text, onClick) in buttons)
        {
            builder.AddContent(4, " ");
            builder.OpenElement(5, "button");
            builder.AddAttribute(6, "type", "button");
            builder.AddAttribute(7, "class", "sign-out");
            builder.AddAttribute(8, "onclick", onClick);
            builder.AddContent(9, text);
            builder.CloseElement();
        }
    }
}
