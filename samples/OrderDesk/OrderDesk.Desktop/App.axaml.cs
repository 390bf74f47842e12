using Avalonia;
using Avalonia.Controls.ApplicationLifetimes;
using Avalonia.Markup.Xaml;

namespace OrderDesk.Desktop;

/// <summary>Starts the window. The optional arguments are the server's address and the folder for this device's data.</summary>
public sealed class App : Application
{
    [STAThread]
    public static int Main(string[] args) => BuildAvaloniaApp().StartWithClassicDesktopLifetime(args);

    public static AppBuilder BuildAvaloniaApp() =>
        AppBuilder.Configure<App>().UsePlatformDetect().WithInterFont().WithDataAnnotationsValidation().LogToTrace();

    public override void Initialize() => AvaloniaXamlLoader.Load(this);

    public override void OnFrameworkInitializationCompleted()
    {
        if (ApplicationLifetime is IClassicDesktopStyleApplicationLifetime { Args: { } args } desktop)
        {
            var data = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.Create);
            var server = new Uri(args.ElementAtOrDefault(0) ?? "http://localhost:5500");
            var model = new MainViewModel(new Device(server, args.ElementAtOrDefault(1) ?? Path.Combine(data, "OrderDesk")));
            desktop.MainWindow = new MainWindow { DataContext = model };

            // The rooms close without the UI thread, so it can wait for them.
            desktop.Exit += (_, _) => model.DisposeAsync().AsTask().Wait();
        }

        base.OnFrameworkInitializationCompleted();
    }
}
