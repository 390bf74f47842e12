using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Crdt.Json;

/// <summary>Makes the responses of ASP.NET Core hold only the values of CRDTs. Only generated code uses this class.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class CrdtResponses
{
    /// <summary>Adds services to each host that this process builds from now on.</summary>
    /// <remarks>
    /// A program may return CRDTs without registering a store, and slim hosts run no hosting startups. But each builder announces itself
    /// to diagnostic listeners. If one does not, writing a CRDT throws there, so nothing leaks.
    /// </remarks>
    public static void ConfigureHosts(Action<IServiceCollection> configure) =>
        DiagnosticListener.AllListeners.Subscribe(new HostWatch(configure));

    /// <summary>Adds a converter that writes the values of CRDTs. It comes last, so a converter that the application names wins.</summary>
    public static void WriteValues(JsonSerializerOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (!options.Converters.Any(static converter => converter is Values)) options.Converters.Add(new Values());
    }

    private sealed class HostWatch(Action<IServiceCollection> configure)
        : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
    {
        public void OnNext(DiagnosticListener value)
        {
            if (value.Name == "Microsoft.Extensions.Hosting") value.Subscribe(this);
        }

        public void OnNext(KeyValuePair<string, object?> value)
        {
            if (value is { Key: "HostBuilding", Value: IHostBuilder host }) host.ConfigureServices((_, services) => configure(services));
        }

        public void OnCompleted()
        {
        }

        public void OnError(Exception error)
        {
        }
    }

    /// <summary>Leaves edits and removals whole, because clients send them back.</summary>
    private sealed class Values : JsonConverter<IJsonReadable>
    {
        public override bool CanConvert(Type typeToConvert) => typeToConvert.IsAssignableTo(typeof(IJsonReadable))
            && typeToConvert.GetCustomAttribute<JsonConverterAttribute>()?.ConverterType is { } named
            && (named.IsGenericType ? named.GetGenericTypeDefinition() == typeof(DefaultCrdtJsonConverter<>)
                : named == typeof(DefaultCrdtJsonConverterFactory));

        public override IJsonReadable? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            CrdtValueJsonConverter.ReadWhole(ref reader, typeToConvert, options);

        public override void Write(Utf8JsonWriter writer, IJsonReadable value, JsonSerializerOptions options) =>
            value.WriteJsonValue(writer, options);
    }
}
