using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>Created by generated code for each <see cref="UpcastAttribute"/> method that a store calls.</summary>
/// <param name="from">The type of the old action.</param>
/// <param name="to">The type of the newer action.</param>
/// <param name="convert">Calls the method.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ActionUpcast(Type from, Type to, Func<object, object> convert)
{
    internal Type From => from;

    internal Type To => to;

    internal object Convert(object action) => convert(action);
}
