using Scuttlegen;
using Scuttlegen.Backups;

namespace Shopping;

/// <summary>Reads the settings that README.md lists.</summary>
internal sealed class Settings(IConfiguration all)
{
    public string Site => Text("Site") ?? Environment.MachineName;

    /// <summary>The folder has the signing key. So by default it is outside of the project and the published files.</summary>
    public string Data => Path.GetFullPath(Text("Data") ?? (Directory.Exists("data") ? "data" : FolderOfUser));

    public Genesis? Genesis => Text("Genesis") is { } text ? Genesis.Parse(text) : null;

    public TimeSpan SyncTimeout => TimeSpan.FromSeconds(all.GetValue("SyncTimeoutSeconds", 120.0));

    /// <summary>Only the owner's peer compacts. The others report the problem "compaction" if it does not.</summary>
    public CutOptions? Cuts => all.GetValue<bool>("Compacts") ? new CutOptions() : null;

    public BackupOptions? Backups => all.GetValue<int>("Backups:Keep") is not 0 and var keep
        ? new BackupOptions { Folder = Text("Backups:Folder") ?? $"{Data}/backups", Keep = keep }
        : null;

    private static string FolderOfUser => Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        typeof(Settings).Assembly.GetName().Name!);

    // With Native AOT, Bind would skip these properties, because they have no setters.
    public GossipOptions ReadGossip(GossipOptions defaults) => new()
    {
        HeartbeatInterval = all.GetValue("Gossip:HeartbeatInterval", defaults.HeartbeatInterval),
        ReconcileInterval = all.GetValue("Gossip:ReconcileInterval", defaults.ReconcileInterval),
        PeerTimeout = all.GetValue("Gossip:PeerTimeout", defaults.PeerTimeout),
        PullTimeout = all.GetValue("Gossip:PullTimeout", defaults.PullTimeout),
        PullJitter = all.GetValue("Gossip:PullJitter", defaults.PullJitter),
        MaxReplyBytes = all.GetValue("Gossip:MaxReplyBytes", defaults.MaxReplyBytes),
        MaxPeers = all.GetValue("Gossip:MaxPeers", defaults.MaxPeers),
    };

    private string? Text(string name) => all[name] is { Length: > 0 } text ? text : null;
}
