using System.Buffers;
using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Net.Http.Headers;
using Scuttlegen.Attachments;
using Scuttlegen.Streams;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Scuttlegen.Rooms;

/// <summary>Answers the requests for a host's attachments. Each is authorized for its room.</summary>
internal sealed class FilesEndpoint<TState>(RoomHost<TState> host)
{
    private const int MostListedPieces = 1024, SentBytes = 128 * 1024;

    public void MapAt(IEndpointRouteBuilder routes, string path)
    {
        Map("{file}", [HttpMethods.Post], writes: true, ReserveAsync);
        Map("{file}", [HttpMethods.Get, HttpMethods.Head], writes: false, ReadAsync);
        Map("{file}/{piece}", [HttpMethods.Put], writes: true, WritePieceAsync);
        Map("{file}/{piece}", [HttpMethods.Get], writes: false, ReadPieceAsync);

        void Map(string rest, string[] methods, bool writes, Func<FileRequest, Task<IResult>> answer) =>
            routes.MapMethods($"{path}/{rest}", methods, context => AnswerAsync(context, writes, answer));
    }

    private static IResult Refuse(int status, string text) => Results.Text(text, "text/plain", statusCode: status);

    private static async Task<IResult> ReserveAsync(FileRequest request)
    {
        var (_, files, room, file, person, _) = request;
        var (state, excess) = await files.List.ReserveAsync(room, file, person, files.Limits, files.Now).ConfigureAwait(false);
        if (excess is not null) return Refuse(Status413PayloadTooLarge, excess);
        if (state is FileState.Erasing or FileState.Erased) return Refuse(Status410Gone, "The file was erased.");
        if (state != FileState.Reserved) return Refuse(Status409Conflict, "The file is being deleted. Try again.");
        var missing = await files.FindMissingAsync(room, file, request.Aborted).ConfigureAwait(false);
        return Results.Text(string.Concat(missing.Take(MostListedPieces).Select(static piece => $" {piece}").Prepend("missing")));
    }

    private static async Task<IResult> WritePieceAsync(FileRequest request)
    {
        var (context, files, room, file, _, piece) = request;
        var pieces = files.PiecesOf(room, file);
        var size = pieces.SizeOf(piece);
        using var buffer = MemoryPool<byte>.Shared.Rent(size + 1);
        var read = await context.Request.Body.ReadAtLeastAsync(buffer.Memory[..(size + 1)], size + 1, false, request.Aborted)
            .ConfigureAwait(false);
        try
        {
            if (!await pieces.IsGenuineAsync(piece, buffer.Memory[..read], request.Aborted).ConfigureAwait(false))
                return Refuse(Status422UnprocessableEntity, $"The bytes are not piece {piece} of this file.");
        }
        catch (AttachmentUnavailableException missing) when (missing.Reason != AttachmentUnavailableReason.Damaged)
        {
            return Refuse(Status409Conflict, "Upload the pieces with hashes first.");
        }

        return await files.TryWriteAsync(room, file, piece, buffer.Memory[..size]).ConfigureAwait(false)
            ? Results.NoContent()
            : Refuse(Status409Conflict, "Reserve the file first.");
    }

    private static async Task<IResult> ReadPieceAsync(FileRequest request)
    {
        // Devices have a cache of their own.
        request.Context.Response.Headers.CacheControl = "no-store";
        var pieces = request.Files.PiecesOf(request.Room, request.File);
        await pieces.ReadAsync(request.Piece, SendAsync, request.Aborted).ConfigureAwait(false);
        return Results.Empty;

        // Write in parts, because the server copies the bytes of each write into its own buffers.
        async Task SendAsync(ReadOnlyMemory<byte> bytes)
        {
            var response = request.Context.Response;
            (response.ContentType, response.ContentLength) = (MediaTypes.Other, bytes.Length);
            for (; !bytes.IsEmpty; bytes = bytes[Math.Min(bytes.Length, SentBytes)..])
                await response.Body.WriteAsync(bytes[..Math.Min(bytes.Length, SentBytes)], request.Aborted).ConfigureAwait(false);
        }
    }

    private async Task<IResult> ReadAsync(FileRequest request)
    {
        var stream = await host.OpenAttachmentAsync(request.Room, request.File, request.Aborted).ConfigureAwait(false);
        request.Context.Response.RegisterForDispose(stream);
        var type = await MediaTypes.FindAsync(stream, request.Aborted).ConfigureAwait(false);
        if (type == MediaTypes.Other) request.Context.Response.Headers.ContentDisposition = "attachment";
        return Results.Stream(stream, type, entityTag: new EntityTagHeaderValue($"\"{request.File}\""), enableRangeProcessing: true);
    }

    private async Task AnswerAsync(HttpContext context, bool writes, Func<FileRequest, Task<IResult>> answer)
    {
        var room = context.GetRouteValue("room") as string ?? "";
        try
        {
            SetHeaders(context.Response);
            await (await CheckAsync(context, room, writes, answer).ConfigureAwait(false)).ExecuteAsync(context).ConfigureAwait(false);
        }
        catch (Exception failure) when (!context.RequestAborted.IsCancellationRequested && failure is not BadHttpRequestException)
        {
            // Authorize and the storage may throw anything. The client is not told what.
            var (status, text) = (failure as AttachmentUnavailableException)?.Reason switch
            {
                // A refused file still comes if its limit is raised, so readers go on asking.
                AttachmentUnavailableReason.NotArrived or AttachmentUnavailableReason.Refused => (Status404NotFound, failure.Message),
                AttachmentUnavailableReason.Deleted => (Status410Gone, failure.Message),
                AttachmentUnavailableReason.MissingKey => (Status403Forbidden, "The file is encrypted, and the host lacks the room key."),
                AttachmentUnavailableReason.Damaged => (Status422UnprocessableEntity, "The host's copy of the file is damaged."),
                _ => (Status503ServiceUnavailable, "The host cannot handle the file now."),
            };
            if (status is Status422UnprocessableEntity or Status503ServiceUnavailable) host.Parts.Logger.FileRequestFailed(failure, room);
            if (context.Response.HasStarted)
            {
                context.Abort();
                return;
            }

            context.Response.Clear();
            SetHeaders(context.Response);
            await Refuse(status, text).ExecuteAsync(context).ConfigureAwait(false);
        }
    }

    // A browser asks again before it uses a copy, so it notices a lost right and an erasure.
    private static void SetHeaders(HttpResponse response) =>
        (response.Headers.XContentTypeOptions, response.Headers.ContentSecurityPolicy, response.Headers.CacheControl) =
            ("nosniff", "default-src 'none'; media-src 'self'; sandbox allow-same-origin", "private, no-cache");

    private async Task<IResult> CheckAsync(HttpContext context, string room, bool writes, Func<FileRequest, Task<IResult>> answer)
    {
        // A form of another site cannot set a header.
        if (writes && !context.Request.Headers.ContainsKey(HeaderNames.XRequestedWith))
            return Refuse(Status400BadRequest, $"An upload needs the header {HeaderNames.XRequestedWith}.");
        var user = await host.Parts.Users.ReadAsync(context).ConfigureAwait(false);
        if (user is not null) user = await host.Parts.Users.ResolveAsync(user).ConfigureAwait(false);
        if (host.Parts.Settings.HasOwner && (user is null || await NeedsSignInAsync(context, user).ConfigureAwait(false)))
            return Refuse(Status401Unauthorized, "Sign in first.");

        // A room that does not exist looks like a forbidden one.
        var decision = RoomMessage.IsName(room)
            ? await host.Parts.AuthorizeAsync(user ?? new(default, context.User), room, context.RequestAborted).ConfigureAwait(false)
            : null;
        if (decision?.Access is not { } access || !await host.Rooms.ExistsAsync(room).ConfigureAwait(false))
            return Refuse(Status403Forbidden, "The user may not enter this room, or it does not exist.");
        if (writes && access.Role != AccessRole.Writer) return Refuse(Status403Forbidden, "Only writers may upload files.");
        if (host.Parts.Files is not { } files) return Refuse(Status403Forbidden, "It has no storage for attachments.");
        if (!Attachment.TryParse(context.GetRouteValue("file") as string, provider: null, out var file))
            return Refuse(Status400BadRequest, "The address has no reference to a file.");
        var (number, count) = (context.GetRouteValue("piece") as string ?? "0", files.PiecesOf(room, file).Count);
        if (!int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var piece) || piece >= count)
            return Refuse(Status400BadRequest, "The file has no such piece.");
        return await answer(new FileRequest(context, files, room, file, user?.Person, piece)).ConfigureAwait(false);
    }

    private async Task<bool> NeedsSignInAsync(HttpContext context, SignedInUser user) =>
        await host.Parts.Devices.NeedsFreshSignInAsync(user).ConfigureAwait(false)
        && !await IsConnectedAsync(context, user).ConfigureAwait(false);

    /// <summary>Whether the request comes from a device that has proved its key, and is not removed.</summary>
    private async Task<bool> IsConnectedAsync(HttpContext context, SignedInUser user) =>
        context.Request.Headers[RoomMessage.TicketHeader] is [{ } ticket]
        && await host.Router.HasTicketAsync(user.Person, ticket).ConfigureAwait(false);

    private sealed record FileRequest(HttpContext Context, HostFiles Files, string Room, Attachment File, PeerId? Person, int Piece)
    {
        public CancellationToken Aborted => Context.RequestAborted;
    }
}
