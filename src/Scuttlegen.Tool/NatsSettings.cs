using System.ComponentModel;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool;

/// <summary>The options of every command that can connect to a NATS server.</summary>
internal class NatsSettings : CommandSettings
{
    [CommandOption("--nats-nkey <FILE>")]
    [Description("A file with the NKey seed of a NATS user.")]
    public string? NatsNKey { get; init; }

    [CommandOption("--nats-credentials <FILE>")]
    [Description("A .creds file with the JWT and seed of a NATS user.")]
    public string? NatsCredentials { get; init; }

    [CommandOption("--nats-ca <FILE>")]
    [Description("The authority that has issued the NATS server's certificate, as PEM. Default: those that the system trusts.")]
    public string? NatsCa { get; init; }

    [CommandOption("--nats-cert <FILE>")]
    [Description("The client certificate for NATS, as PEM.")]
    public string? NatsCert { get; init; }

    [CommandOption("--nats-key <FILE>")]
    [Description("The private key of the client certificate, as PEM.")]
    public string? NatsKey { get; init; }

    [CommandOption("--nats-prefix <SUBJECT>")]
    [Description("The SubjectPrefix of the application. Default: scuttlegen.")]
    public string? NatsPrefix { get; init; }

    public NatsAccess Access => new(NatsNKey, NatsCredentials, NatsCa, NatsCert, NatsKey, NatsPrefix);
}
