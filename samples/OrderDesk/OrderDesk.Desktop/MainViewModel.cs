using CommunityToolkit.Mvvm.ComponentModel;
using CommunityToolkit.Mvvm.Input;
using Scuttlegen.Rooms;

namespace OrderDesk.Desktop;

/// <summary>Signs users in and out.</summary>
public sealed partial class MainViewModel : ObservableObject, IAsyncDisposable
{
    private readonly Device _device;

    public MainViewModel(Device device)
    {
        _device = device;
        if (device.Resume() is { } user) Begin(user);
    }

    [ObservableProperty] public partial DeskViewModel? Desk { get; private set; }

    [ObservableProperty] public partial string? Notice { get; private set; }

    [ObservableProperty] public partial bool AsksAboutUnsentWork { get; private set; }

    public ValueTask DisposeAsync() => Desk?.Rooms.DisposeAsync() ?? ValueTask.CompletedTask;

    private void Begin(string user)
    {
        Desk = new DeskViewModel(user, _device.CreateDesk(user));
        Desk.FollowCommand.Execute(null);
    }

    /// <summary>Also renews an expired sign-in. The open rooms then connect with the new cookie.</summary>
    [RelayCommand]
    private async Task SignInAsync(string user)
    {
        try
        {
            await _device.SignInAsync(user);
            Notice = null;
            if (Desk is null) Begin(user);
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            Notice = $"Signing in needs the server. Start OrderDesk.Server at {_device.Server}, and try again.\n{failure.Message}";
        }
    }

    /// <summary>Without a choice about unsent work, asks for one if there is such work.</summary>
    [RelayCommand]
    private async Task SignOutAsync(UnsentWork? choice)
    {
        if (Desk?.Rooms is not { } rooms) return;
        try
        {
            AsksAboutUnsentWork = choice is null && await rooms.HasUnsentWorkAsync();
            if (AsksAboutUnsentWork) return;
            Notice = await rooms.SignOutAsync(choice ?? UnsentWork.Keep) ? null : "Your work stays on this device until you are back.";
        }
        catch (IOException failure)
        {
            Notice = failure.Message;
            await rooms.DisposeAsync();
        }

        _device.SignOut();
        Desk = null;
    }

    [RelayCommand]
    private void Stay() => AsksAboutUnsentWork = false;
}
