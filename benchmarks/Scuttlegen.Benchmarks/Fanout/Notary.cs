namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>The least that a host must do with a key: check one signature, make one, and flush both to a file.</summary>
internal sealed class Notary : IDisposable
{
    private readonly ISigner _signer = new StoreOptions().UseEd25519().SignerFactory!(new StoreOptions());
    private readonly byte[] _signed = new byte[100];
    private readonly byte[] _signature;
    private readonly FileStream _file;

    public Notary(string folder)
    {
        _file = File.Create(Path.Combine(folder, $"{Guid.NewGuid()}"));
        _signature = new byte[_signer.SignatureSize];
        _signer.Sign(_signed, _signature);
    }

    /// <returns>The confirmation for the author.</returns>
    public byte[] Confirm(ReadOnlySpan<byte> message)
    {
        // The clients of the relay do not sign. Checking the last confirmation costs the same.
        if (!_signer.Verify(_signer.Peer, _signed, _signature)) throw new InvalidDataException("A signature is wrong.");
        message[.._signed.Length].CopyTo(_signed);
        _signer.Sign(_signed, _signature);
        _file.Write(message);
        _file.Write(_signature);
        _file.Flush(flushToDisk: true);
        return _signature;
    }

    public void Dispose()
    {
        _file.Dispose();
        _signer.Dispose();
    }
}
