using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Orleans.Connections.Security;

namespace Scuttlegen.Rooms;

/// <summary>
/// Lets instances prove to each other that they have the host's key. Each makes a certificate when it starts. The identifier of its
/// subject's key is the host's signature of that key.
/// </summary>
internal static class InstanceTls
{
    private const string Name = "scuttlegen-instance";

    public static TlsOptions CreateOptions<TState>(HostParts<TState> host) => new()
    {
        LocalCertificate = CreateCertificate(host.Sign),
        RemoteCertificateMode = RemoteCertificateMode.RequireCertificate,
        ClientCertificateMode = RemoteCertificateMode.RequireCertificate,
        OnAuthenticateAsClient = static (_, options) => options.TargetHost = Name,
        RemoteCertificateValidation = (certificate, _, _) =>
            certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault() is { } proof
            && host.Verify(host.Key, MessageFor(certificate.PublicKey), proof.SubjectKeyIdentifierBytes.Span),
    };

    public static X509Certificate2 CreateCertificate(Func<ReadOnlySpan<byte>, byte[]> sign)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(sign(MessageFor(request.PublicKey)), critical: false));
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(1000));

        // On Windows, TLS cannot use a key that was never stored.
        return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
    }

    private static byte[] MessageFor(PublicKey key) => [.. "scuttlegen instance 1"u8, .. key.ExportSubjectPublicKeyInfo()];
}
