using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen;

/// <summary>
/// Says whether the application has metrics. The project property <c>MetricsSupport</c> switches them off; Blazor WebAssembly does that by
/// default. The trimmer then removes <see cref="StoreMetrics"/>, if each use of it first checks <see cref="IsOn"/>.
/// </summary>
internal static class MetricsSupport
{
    private const string Switch = "System.Diagnostics.Metrics.Meter.IsSupported";

    [FeatureSwitchDefinition(Switch)]
    public static bool IsOn { get; } = !AppContext.TryGetSwitch(Switch, out var isOn) || isOn;
}
