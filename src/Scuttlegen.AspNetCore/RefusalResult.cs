using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;
using HttpJsonOptions = Microsoft.AspNetCore.Http.Json.JsonOptions;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// The answer to a refused action, as problem details (RFC 9457). Minimal APIs and controllers can both return it. Get one from
/// <see cref="GossipExtensions.ToProblem"/>.
/// </summary>
public sealed class RefusalResult : ActionResult, IResult, IStatusCodeHttpResult
{
    private const string ContentType = "application/problem+json", ReasonKind = "reasonKind";

    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonSerializerOptions> Completed = [];

    private readonly UnappliedCause _cause;
    private IReason? _reason;

    internal RefusalResult(ClientRefusal refusal, UnappliedCause cause)
    {
        _cause = cause;
        ProblemDetails = refusal.Member is { } member
            ? new HttpValidationProblemDetails(new Dictionary<string, string[]> { [member] = [refusal.Message!] })
            : new ProblemDetails();
        (ProblemDetails.Status, ProblemDetails.Title) = refusal.Class switch
        {
            RefusalClass.Invalid => (StatusCodes.Status400BadRequest, "A value is not valid."),
            RefusalClass.Conflict => (StatusCodes.Status409Conflict, "The request conflicts with the present state."),
            RefusalClass.Forbidden => (StatusCodes.Status403Forbidden, "The request is not allowed."),
            _ => (StatusCodes.Status500InternalServerError, "The request has failed."),
        };
        ProblemDetails.Detail = refusal.Message;
        if (cause.ReasonKind is { } kind) ProblemDetails.Extensions[ReasonKind] = kind;
    }

    /// <summary>The body. You may change it before you return the result, for example to translate its text.</summary>
    public ProblemDetails ProblemDetails { get; }

    /// <inheritdoc/>
    public int? StatusCode => ProblemDetails.Status;

    /// <summary>
    /// Sends the members of the guard's reason as <c>reason</c>, if it has this type. Call it once for each type that clients may see.
    /// </summary>
    /// <typeparam name="TReason">The type. With Native AOT, list it in the application's JSON context.</typeparam>
    /// <returns>This result.</returns>
    public RefusalResult WithReason<TReason>()
        where TReason : class, IReason, IGossipAction<TReason>
    {
        _reason ??= _cause.As<TReason>();
        return this;
    }

    /// <summary>
    /// Writes the response with the JSON options of minimal APIs, through the application's <see cref="IProblemDetailsService"/> if it has
    /// one.
    /// </summary>
    /// <param name="httpContext">The request.</param>
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        ArgumentNullException.ThrowIfNull(httpContext);
        var services = httpContext.RequestServices;
        var json = (services.GetService<IOptions<HttpJsonOptions>>()?.Value ?? new()).SerializerOptions;
        Prepare(httpContext.Response, json);
        var problem = new ProblemDetailsContext { HttpContext = httpContext, ProblemDetails = ProblemDetails };
        if (services.GetService<IProblemDetailsService>() is { } service && await service.TryWriteAsync(problem).ConfigureAwait(false))
            return;
        await WriteAsync(httpContext.Response, json).ConfigureAwait(false);
    }

    /// <summary>Writes the response with the JSON options of controllers, and the additions of their factory of problem details.</summary>
    /// <param name="context">The request.</param>
    public override Task ExecuteResultAsync(ActionContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        var http = context.HttpContext;
        var json = (http.RequestServices.GetService<IOptions<JsonOptions>>()?.Value ?? new()).JsonSerializerOptions;
        Prepare(http.Response, json);

        // For a controller, the IProblemDetailsService would drop the errors.
        if (http.RequestServices.GetService<ProblemDetailsFactory>() is { } factory) AddDefaults(factory, http);
        return WriteAsync(http.Response, json);
    }

    // Under Native AOT, the application's own options may not know the types of problem details.
    private static JsonSerializerOptions Complete(JsonSerializerOptions json) => Completed.GetOrAdd(
        json, static own => new(own) { TypeInfoResolver = JsonTypeInfoResolver.Combine(own.TypeInfoResolver, ProblemJson.Default) });

    private void Prepare(HttpResponse response, JsonSerializerOptions json)
    {
        response.StatusCode = StatusCode ?? StatusCodes.Status500InternalServerError;
        var extensions = ProblemDetails.Extensions;
        if (extensions.Remove(ReasonKind, out var kind)) extensions[NameOf(ReasonKind)] = kind;
        if (_reason is not null)
            extensions[NameOf("reason")] = JsonSerializer.SerializeToElement(_reason, Complete(json).GetTypeInfo(_reason.GetType()));

        string NameOf(string member) => json.PropertyNamingPolicy?.ConvertName(member) ?? member;
    }

    private void AddDefaults(ProblemDetailsFactory factory, HttpContext http)
    {
        var own = ProblemDetails;
        var made = factory.CreateProblemDetails(http, own.Status, own.Title, own.Type, own.Detail, own.Instance);
        (own.Title, own.Type, own.Detail, own.Instance) = (made.Title, made.Type, made.Detail, made.Instance);
        foreach (var (name, value) in made.Extensions) own.Extensions.TryAdd(name, value);
    }

    private Task WriteAsync(HttpResponse response, JsonSerializerOptions json) =>
        response.WriteAsJsonAsync(ProblemDetails, Complete(json).GetTypeInfo(ProblemDetails.GetType()), ContentType);
}

[JsonSerializable(typeof(ProblemDetails))]
[JsonSerializable(typeof(HttpValidationProblemDetails))]
[JsonSerializable(typeof(int))]
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class ProblemJson : JsonSerializerContext;
