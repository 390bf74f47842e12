using Avalonia.Controls;

namespace OrderDesk.Desktop;

public sealed partial class MainWindow : Window
{
    public MainWindow() => InitializeComponent();
}
