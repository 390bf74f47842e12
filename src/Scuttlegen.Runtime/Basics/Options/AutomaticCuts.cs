namespace Scuttlegen;

/// <summary>
/// The value of <see cref="StoreOptions.Cuts"/>. Only that setter creates one, and only an instance starts the schedule. So trimming
/// removes the schedule from programs that never set the option, such as most pages.
/// </summary>
internal sealed partial record AutomaticCuts(CutOptions Options);
