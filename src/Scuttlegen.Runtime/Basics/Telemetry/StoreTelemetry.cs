namespace Scuttlegen;

/// <summary>
/// The names under which stores report metrics and traces. OpenTelemetry takes them in <c>AddMeter</c> and <c>AddSource</c>. In an ASP.NET
/// Core application, <c>services.AddScuttlegenInstrumentation()</c> of the package <c>Scuttlegen.AspNetCore</c> does both.
/// </summary>
public static class StoreTelemetry
{
    /// <summary>The name of the <see cref="System.Diagnostics.Metrics.Meter"/> that has the metrics of all stores.</summary>
    public const string MeterName = "Scuttlegen";

    /// <summary>The name of the <see cref="System.Diagnostics.ActivitySource"/> that has the traces of all stores.</summary>
    public const string ActivitySourceName = "Scuttlegen";

    /// <summary>The attribute with the name of the store. All metrics and traces have it.</summary>
    internal const string StoreName = "scuttlegen.store.name";

    /// <summary>The attribute with the reason of a failure, by OpenTelemetry's conventions.</summary>
    internal const string ErrorType = "error.type";

    /// <summary>The version of this package, which metrics and traces name.</summary>
    internal static string Version { get; } = typeof(StoreTelemetry).Assembly.GetName().Version!.ToString(fieldCount: 3);
}
