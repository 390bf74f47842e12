using System.ComponentModel;

namespace Scuttlegen.Rooms;

/// <summary>
/// A row of Scuttlegen's own tables in the application's model, whose rules it must follow. Compiled models need a public class, proxies
/// need virtual properties, and a model may demand notifications. A row is immutable, so it raises none.
/// </summary>
internal interface IOwnEntity : INotifyPropertyChanging, INotifyPropertyChanged
{
    event PropertyChangingEventHandler? INotifyPropertyChanging.PropertyChanging { add { } remove { } }

    event PropertyChangedEventHandler? INotifyPropertyChanged.PropertyChanged { add { } remove { } }
}
