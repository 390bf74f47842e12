using ReleaseProgram;
using Scuttlegen.Wire;

namespace Scuttlegen.Releases.Tests;

/// <summary>What peers of a release said to each other.</summary>
public sealed class FrameTests
{
    public static TheoryData<string, string> Conversations =>
        Release.With(ReleaseFiles.Conversations.Select(static conversation => (conversation.Name, conversation.FileName)));

    /// <summary>This version refuses the heartbeats of 0.1.0.</summary>
    public static TheoryData<string, string> WithWholeHeartbeats =>
        new(Conversations.Select(static row => row.Data).Where(static row => row.Item1 != "0.1.0"));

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
    [MemberData(nameof(WithWholeHeartbeats))]
    public void Every_frame_is_read_in_full(string version, string name)
    {
        var conversation = ReleaseFiles.Conversations.Single(conversation => conversation.Name == name);
        var types = Conversation.FramesOf(new Release(version).Read(conversation.FileName)).Select(CheckFrame).Distinct().Order();
        uint[] farewell = Release.Before("0.4.0").Contains(version) ? [] : [MessageType.Farewell];
        Assert.Equal<uint>([1, 2, 3, 5, 7, 8, 9, 10, .. farewell], types);
    }

    /// <summary>Where the log was not cut, pulls and headers have no byte more than those of the release.</summary>
    [Theory]
    [MemberData(nameof(Conversations))]
    public void Pulls_and_headers_are_written_as_that_release_wrote_them(string version, string name)
    {
        var conversation = ReleaseFiles.Conversations.Single(conversation => conversation.Name == name);
        var (pulls, headers) = (0, 0);
        foreach (var frame in Conversation.FramesOf(new Release(version).Read(conversation.FileName)))
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader();
            reader.ReadUInt32();
            var (store, sender, type) = (reader.ReadStoreId(), reader.ReadSource(), reader.ReadUInt32());
            if (type == MessageType.Pull)
            {
                Assert.Equal(frame, PullMessage.Read(ref reader).ToFrame(store, sender));
                pulls++;
            }

            if (type != MessageType.Live) continue;
            foreach (var batch in LiveMessage.Read(ref reader).SelectMany(static section => section.Batches))
            {
                var writer = new CborWriter(new byte[batch.HeaderBytes.Length + 16]);
                batch.Header.Write(ref writer);
                Assert.Equal(batch.HeaderBytes, writer.Written);
                headers++;
            }
        }

        Assert.True(pulls > 0 && headers > 0);
    }

    /// <summary>The frames that peers of this version send while the log is not compacted.</summary>
    [Fact]
    public async Task Nothing_is_said_of_cuts_where_there_are_none()
    {
        foreach (var frame in Conversation.FramesOf(await ReleaseFiles.Conversations[0].RecordAsync()))
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader();
            reader.SkipValues(3);
            var type = reader.ReadUInt32();

            // A peer says farewell only if it closes before the next heartbeat of the other one.
            Assert.Contains(type, new uint[] { 1, 2, 3, 5, 7, 8, 9, 10, MessageType.Farewell });
            if (type == MessageType.Pull) Assert.Equal(10, reader.ReadArrayHeader());
            if (type != MessageType.Live) continue;
            var batches = LiveMessage.Read(ref reader).SelectMany(static section => section.Batches);
            Assert.All(batches, static batch => Assert.Null(batch.Header.Cut));
        }
    }

    /// <summary>The conversation that the next release will write down.</summary>
    [Fact]
    public async Task A_peer_that_hears_how_a_log_is_cut_ends_in_the_same_state() =>
        await CheckCutAsync(await CutConversation.RecordAsync());

    /// <summary>Checks that this version reads all frames of a conversation with a cut, and follows it.</summary>
    private static async Task CheckCutAsync(IReadOnlyList<string> lines)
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
