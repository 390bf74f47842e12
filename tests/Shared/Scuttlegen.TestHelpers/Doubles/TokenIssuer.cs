using System.Collections.Concurrent;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Scuttlegen.Tests;

/// <summary>Issues JSON Web Tokens, and lets a server accept them as <c>docs/reference/streams.md</c> shows.</summary>
internal sealed class TokenIssuer
{
    private readonly SymmetricSecurityKey _key = new(RandomNumberGenerator.GetBytes(32));

    public ConcurrentQueue<string> TokensInQueries { get; } = new();

    public string Issue(string user, DateTimeOffset expires) => new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
    {
        Claims = new Dictionary<string, object> { ["name"] = user },
        Expires = expires.UtcDateTime,
        SigningCredentials = new SigningCredentials(_key, SecurityAlgorithms.HmacSha256),
    });

    public void AddTo(IServiceCollection services)
    {
        services.AddDataProtection().UseEphemeralDataProtectionProvider();
        services.AddAuthorization().AddAuthentication().AddJwtBearer(jwt =>
        {
            jwt.TokenValidationParameters = new TokenValidationParameters
            {
                IssuerSigningKey = _key,
                NameClaimType = "name",
                ValidateAudience = false,
                ValidateIssuer = false,
            };
            jwt.Events = new JwtBearerEvents { OnMessageReceived = ReadQuery };
        });
    }

    private Task ReadQuery(MessageReceivedContext context)
    {
        if (context.Request.Path.StartsWithSegments("/gossip", StringComparison.Ordinal))
            context.Token = context.Request.Query["access_token"];
        if (context.Token is { } token) TokensInQueries.Enqueue(token);
        return Task.CompletedTask;
    }
}
