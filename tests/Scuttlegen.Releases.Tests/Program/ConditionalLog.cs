using Scuttlegen;
using Scuttlegen.Tables;
using Scuttlegen.Undo;

namespace ReleaseProgram;

/// <summary>The <see cref="StockStore"/> after it was given an authority, which conditional patches need.</summary>
[GossipStore(typeof(Stock), Name = "stock", StateVersion = 1, HasAuthority = true)]
public sealed partial class ConfirmedStockStore;

/// <summary>The log of a device with conditional patches and the inverses of an undo stack: accepted, rejected and pending ones.</summary>
public static class ConditionalLog
{
    private const int Server = 1;
    private const int Device = 2;

    public static Log Log { get; } = new("conditional", WriteAsync, DescribeAsync);

    private static async Task WriteAsync(string path)
    {
        var room = new WorkshopRoom();
        var folder = Directory.CreateTempSubdirectory("scuttlegen-conditional-");
        try
        {
            await using var device = await ConfirmedStockStore.OpenAsync(o => room.Join(o, Device, path));
            var undo = new UndoStack<Stock>(device).For<RowPatched<int, Article>>(
                static (patched, step) => step.Now.Articles[patched.Key].PreparePatch(step.Before.Articles[patched.Key]));
            await using (await OpenServerAsync(room.Join))
            {
                device.Dispatch(new Article(1, "Nail", Grade.Plain, 1).PrepareAdd(), new Article(2, "Screw", Grade.Fine, 2).PrepareAdd());
                device.Dispatch(Reprice(device, 1, 10));
                DispatchAndUndo(Reprice(device, 2, 20));
                await WhenDecidedAsync(device);
            }

            // The server changes the price first, so it rejects the device's patch, and the inverse with it.
            DispatchAndUndo(Reprice(device, 1, 11));
            await using (var alone = await OpenServerAsync(room.Alone))
                await alone.Sync.WhenConfirmedAsync(alone.Dispatch(Reprice(alone, 1, 12)));
            await using (await OpenServerAsync(room.Join)) await WhenDecidedAsync(device);

            DispatchAndUndo(Reprice(device, 2, 21));
            await Waiting.UntilAsync(() => device.Sync.Status is { PendingCount: 2, Rejected.Length: 2 }, () => $"{device.Sync.Status}");

            void DispatchAndUndo(RowPatched<int, Article> patch)
            {
                undo.Dispatch(patch);
                if (undo.Undo() is { } refusal) throw new InvalidOperationException($"The undo was refused: {refusal}");
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        ValueTask<ConfirmedStockStore> OpenServerAsync(Func<StoreOptions, int, string?, StoreOptions> place) =>
            ConfirmedStockStore.OpenAsync(o => place(o with { IsAuthority = true }, Server, Path.Combine(folder.FullName, "server")));
    }

    private static RowPatched<int, Article> Reprice(ConfirmedStockStore store, int id, decimal price)
    {
        var form = store.State.Articles[id].Edit();
        form.Price = price;
        return form.PreparePatchIfUnchanged();
    }

    private static Task WhenDecidedAsync(ConfirmedStockStore device) => Waiting.UntilAsync(
        () => device.History.ConfirmedCount == device.History.Count && device.Sync.Status.PendingCount == 0, () => $"{device.Sync.Status}");

    private static async Task<IReadOnlyList<string>> DescribeAsync(string path)
    {
        await using var store = await ConfirmedStockStore.OpenAsync(o => new WorkshopRoom().Alone(o, Device, path));
        var status = store.Sync.Status;
        return
        [
            .. WorkshopRoom.Describe(store, static state => state.Articles.Select(static article => $"{article}")),
            .. store.History.Select(Describe).OfType<string>(),
            .. store.History.Unapplied().Select(static unapplied => $"unapplied {unapplied.Update.Stamp} {unapplied.Cause.Reason}"),
            .. status.Pending.Select(static update => $"pending {update.Stamp}"),
            .. status.Rejected.Select(static kept => $"kept {kept.Update.Stamp} {kept.Cause.Reason} {kept.Cause.As<BrokenRule>()?.Rule}"),
        ];
    }

    private static string? Describe(Update update)
    {
        if (update.Action is not RowPatched<int, Article> patched) return null;
        var blank = new Article(patched.Key, "", Grade.Plain, 0);
        return FormattableString.Invariant(
            $"patch {update.Stamp} of {patched.Key}: {patched.Patch.ApplyTo(blank).Price} if {patched.Expected?.ApplyTo(blank).Price}");
    }
}
