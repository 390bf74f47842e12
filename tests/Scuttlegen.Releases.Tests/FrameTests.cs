using ReleaseProgram;
using Scuttlegen.Wire;

namespace Scuttlegen.Releases.Tests;

/// <summary>What peers of a release said to each other.</summary>
public sealed class FrameTests
{
    public static TheoryData<string, string> Conversations =>
        Release.With(ReleaseFiles.Conversations.Select(static conversation => (conversation.Name, conversation.FileName)));

    public static TheoryData<string, string> TcpConversations => Release.With([(StreamConversation.FileName, StreamConversation.FileName)]);

    public static TheoryData<string> CutConversations => [.. Release.Having(CutConversation.FileName)];

    [Theory]
    [MemberData(nameof(Conversations))]
    public async Task A_peer_that_hears_a_conversation_ends_in_its_state(string version, string name)
    {
        var conversation = ReleaseFiles.Conversations.Single(conversation => conversation.Name == name);
        var lines = new Release(version).Read(conversation.FileName);
        Assert.Equal(lines.Take(2), await conversation.RepeatAsync(lines));
    }

    [Theory]
    [MemberData(nameof(TcpConversations))]
    public async Task A_peer_takes_what_was_written_to_a_tcp_connection(string version, string file)
    {
        var lines = new Release(version).Read(file);
        Assert.Equal(lines[0], await StreamConversation.RepeatAsync(lines));
    }

    [Theory]
    [MemberData(nameof(CutConversations))]
    public Task A_peer_that_hears_how_a_release_cut_its_log_ends_in_its_state(string version) =>
        CheckCutAsync(new Release(version).Read(CutConversation.FileName));

    /// <summary>This version reads in each frame what an independent reader of CBOR finds there.</summary>
    [Theory]
    [MemberData(nameof(Conversations))]
    public void Every_frame_is_read_in_full(string version, string name)
    {
        var conversation = ReleaseFiles.Conversations.Single(conversation => conversation.Name == name);
        var types = Conversation.FramesOf(new Release(version).Read(conversation.FileName)).Select(CheckFrame).Distinct().Order();
        uint[] farewell = Release.Before("0.4.0").Contains(version) ? [] : [MessageType.Farewell];
        Assert.Equal<uint>([1, 2, 3, 5, 7, 8, 9, 10, .. farewell], types);
    }

    /// <summary>Checks that this version reads all frames of a conversation with a cut, and follows it.</summary>
    internal static async Task CheckCutAsync(IReadOnlyList<string> lines)
    {
        var types = Conversation.FramesOf(lines).Select(CheckFrame).ToHashSet();
        Assert.Superset(new HashSet<uint> { MessageType.Cut, MessageType.ChunkRequest, MessageType.Chunks }, types);

        // The peer listens for as long as its state differs.
        Assert.Equal(lines.Take(2), await Task.Run(() => CutConversation.RepeatAsync(lines)).WaitAsync(TimeSpan.FromMinutes(1)));
    }

    /// <summary>Checks that this version reads a frame in full. Returns the type of its message.</summary>
    private static uint CheckFrame(byte[] frame)
    {
        var reader = new CborReader(frame);
        Assert.Equal(5, reader.ReadArrayHeader());
        string[] head = [Diagnostic.Of(reader.ReadUInt32()), $"h'{reader.ReadStoreId()}'", Diagnostic.Of(reader.ReadSource())];
        var type = reader.ReadUInt32();
        var message = MessageText.Read(type, ref reader);
        reader.EnsureEnd();

        // Later versions have more fields, which that release did not send.
        var sent = new System.Formats.Cbor.CborReader(frame);
        sent.ReadStartArray();
        Assert.Equal([.. head, Diagnostic.Of(type)], Enumerable.Range(0, 4).Select(_ => Diagnostic.Read(sent)));
        var fields = Diagnostic.ItemsOf(sent);
        Assert.Equal(fields, message.Take(fields.Count));
        return type;
    }
}
