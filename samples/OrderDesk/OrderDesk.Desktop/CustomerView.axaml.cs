using Avalonia.Controls;

namespace OrderDesk.Desktop;

public sealed partial class CustomerView : UserControl
{
    public CustomerView() => InitializeComponent();
}
