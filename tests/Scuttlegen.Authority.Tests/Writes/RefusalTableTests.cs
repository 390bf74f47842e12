namespace Scuttlegen.Authority.Tests.Writes;

/// <summary>Each way to write meets each kind of refusal, in each form, with and without an authority.</summary>
public sealed class RefusalTableTests
{
    private static readonly DateTime Local = new(2030, 1, 1, 0, 0, 0, DateTimeKind.Local);
    private static readonly Shelved Valid = Shelved.Valid;

    private static readonly Dictionary<string, Case> Cases = new()
    {
        ["none"] = new(Valid, Reason: null, ""),
        ["guard"] = new(Valid with { Objector = Objector.Guard }, UnappliedReason.Guard, "ShelfRules.Fits", IsPrediction: true),
        ["throwing guard"] = new(Valid with { Objector = Objector.ThrowingGuard }, UnappliedReason.Exception, "ruler", IsPrediction: true),
        ["reducer"] = new(Valid with { Objector = Objector.Reducer }, UnappliedReason.Exception, "No space", IsPrediction: true),
        ["verifier"] = new(Valid with { Objector = Objector.Verifier }, UnappliedReason.Verifier, "ShelfRules.IsGenuine"),
        ["signer"] = new(Valid with { Objector = Objector.Signer }, UnappliedReason.NotLogged, "No key"),
        ["range"] = new(Valid with { Count = -5 }, UnappliedReason.Guard, "Range'. The field Count must be between 1 and 99."),
        ["undecodable"] = new(Valid with { Weight = Valid.Weight with { Grams = -1 } }, UnappliedReason.NotLogged, "Grams"),
        ["null"] = new(Valid with { Weight = null! }, UnappliedReason.NotLogged, "Weight"),
        ["too large"] = new(Valid with { Slots = [.. Enumerable.Range(0, 20_000)] }, UnappliedReason.NotLogged, "cannot be encoded"),
        ["missing array"] = new(Valid with { Slots = default }, UnappliedReason.NotLogged, "'Slots' is missing"),
        ["missing inner array"] = new(Valid with { Labels = [new(default, null)] }, UnappliedReason.NotLogged, "'Lines' is missing"),
        ["local time"] = new(Valid with { Due = Local }, UnappliedReason.NotLogged, "'Due' is a local time"),
        ["inner local time"] = new(Valid with { Labels = [new([], Local)] }, UnappliedReason.NotLogged, "ToUniversalTime()"),
    };

    public enum Method
    {
        Dispatch,
        DispatchAsync,
        TryDispatch,
        TryDispatchAsync,
    }

    public enum Form
    {
        Alone,
        Group,
        FromState,
        GroupFromState,
    }

    public static MatrixTheoryData<string, bool> Refusals { get; } = new(Cases.Keys, [false, true]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Refusals))]
    public async Task A_call_that_reports_no_refusal_has_stored_its_update_and_no_other_has(string refusal, bool hasAuthority)
    {
        var (action, reason, words, isPrediction) = Cases[refusal];
        foreach (var method in Enum.GetValues<Method>())
        {
            foreach (var form in Enum.GetValues<Form>())
            {
                await using var store = await OpenAsync(hasAuthority);
                var isAllowed = store.CanDispatch([action], out var foreseen);
                var cause = await WriteAsync(store, method, form, action);
                await store.FlushAsync(Cancel);

                var isStored = reason is null || (isPrediction && hasAuthority && method is Method.Dispatch or Method.DispatchAsync);
                var count = reason is not null ? 0 : form is Form.Group or Form.GroupFromState ? 2 : 1;
                Assert.Equal(
                    (method, form, isStored ? null : reason, isStored ? 1 : 0, count),
                    (method, form, cause?.Reason, store.History.Count, store.State.Count));
                Assert.Equal((reason is null, reason), (isAllowed, foreseen?.Reason));
                if (cause is not null) Assert.Contains(words, cause.Message, StringComparison.Ordinal);

                // A refusal leaves nothing behind.
                Assert.Null(store.TryDispatch(Valid));
                Assert.Equal(count + 1, store.State.Count);
            }
        }
    }

    [Theory]
    [InlineData(DateTimeKind.Utc)]
    [InlineData(DateTimeKind.Unspecified)]
    public async Task The_times_that_the_message_advises_are_accepted(DateTimeKind kind)
    {
        await using var store = await OpenAsync(hasAuthority: false);
        Assert.Null(store.TryDispatch(Valid with { Due = DateTime.SpecifyKind(Local, kind) }));
    }

    [Fact]
    public async Task A_conditional_patch_may_expect_a_local_time_that_a_row_holds()
    {
        await using var store = await ParcelStore.OpenAsync(static o => o with { IsAuthority = true }, Cancel);
        var form = new Parcel(1, Local).Edit();
        form.Due = Valid.Due.AddDays(1);

        // The patch has passed the checks of its values, and only lacks its row.
        Assert.Equal("Parcel.Exists", store.SaveIfUnchanged(form)?.DecidedBy);
        form.Due = Local.AddDays(2);
        Assert.Contains("is a local time", store.SaveIfUnchanged(form)?.Message, StringComparison.Ordinal);
    }

    /// <summary>A struct has no identity by which the store could tell that a refusal has left it as it was.</summary>
    [Fact]
    public async Task A_guard_also_refuses_in_a_state_that_is_a_struct()
    {
        await using var store = await TallyStore.OpenAsync(cancellationToken: Cancel);
        Assert.Null(store.TryDispatch(new Tallied(0)));
        Assert.Equal("TallyStore.IsPositive", store.TryDispatch(new Tallied(-1))?.DecidedBy);
        Assert.Single(store.History);
    }

    private static async Task<Store<Shelf>> OpenAsync(bool hasAuthority) => hasAuthority
        ? await JudgedShelfStore.OpenAsync(static o => o with { IsAuthority = true }, Cancel)
        : await ShelfStore.OpenAsync(cancellationToken: Cancel);

    private static async Task<UnappliedCause?> WriteAsync(Store<Shelf> store, Method method, Form form, Shelved action)
    {
        IGossipAction[] group = [Valid, action];
        if (method is Method.TryDispatch or Method.TryDispatchAsync)
        {
            return (method, form) switch
            {
                (Method.TryDispatch, Form.Alone) => store.TryDispatch(action),
                (Method.TryDispatch, Form.Group) => store.TryDispatch(Valid, action),
                (Method.TryDispatch, Form.FromState) => store.TryDispatch(_ => action),
                (Method.TryDispatch, _) => store.TryDispatch(_ => group),
                (_, Form.Alone) => await store.TryDispatchAsync(action, Cancel),
                (_, Form.Group) => await store.TryDispatchAsync(group, Cancel),
                (_, Form.FromState) => await store.TryDispatchAsync(_ => action, Cancel),
                _ => await store.TryDispatchAsync(_ => group, Cancel),
            };
        }

        var thrown = await Record.ExceptionAsync(async () => _ = (method, form, store) switch
        {
            (Method.Dispatch, Form.Alone, ShelfStore plain) => plain.Dispatch(action),
            (Method.Dispatch, Form.Alone, JudgedShelfStore judged) => judged.Dispatch(action),
            (Method.Dispatch, Form.FromState, ShelfStore plain) => plain.Dispatch(_ => action),
            (Method.Dispatch, Form.FromState, JudgedShelfStore judged) => judged.Dispatch(_ => action),
            (Method.Dispatch, Form.Group, _) => store.Dispatch(Valid, action),
            (Method.Dispatch, _, _) => store.Dispatch(_ => group),
            (_, Form.Alone, ShelfStore plain) => await plain.DispatchAsync(action, Cancel),
            (_, Form.Alone, JudgedShelfStore judged) => await judged.DispatchAsync(action, Cancel),
            (_, Form.FromState, ShelfStore plain) => await plain.DispatchAsync(_ => action, Cancel),
            (_, Form.FromState, JudgedShelfStore judged) => await judged.DispatchAsync(_ => action, Cancel),
            (_, Form.Group, _) => await store.DispatchAsync(group, Cancel),
            _ => await store.DispatchAsync(_ => group, Cancel),
        });
        return thrown is null ? null : Assert.IsType<ActionRefusedException>(thrown).Cause;
    }

    /// <param name="Action">The action.</param>
    /// <param name="Reason">Why it is refused; <see langword="null"/> if it takes effect.</param>
    /// <param name="Words">A part of the cause's message.</param>
    /// <param name="IsPrediction">Whether an authority may judge otherwise.</param>
    private sealed record Case(Shelved Action, UnappliedReason? Reason, string Words, bool IsPrediction = false);
}
