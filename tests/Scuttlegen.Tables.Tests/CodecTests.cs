using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Crdt;
using Scuttlegen.Wire;
using static Scuttlegen.Tables.Tests.Samples;

namespace Scuttlegen.Tables.Tests;

/// <summary>The canonical form, the compact form, and JSON.</summary>
public sealed class CodecTests
{
    private static readonly Table<int, Line> Lines = [.. Enumerable.Range(0, 100).Select(static id => new Line(id, $"t{99 - id:00}"))];

    [Fact]
    public void The_formats_are_pinned()
    {
        Assert.Equal("828220616282016161", Convert.ToHexString(Encode<Table<int, Line>>([new(1, "a"), new(-1, "b")])));
        Assert.Equal("8780816178808081F68080", Convert.ToHexString(Encode(Patch<Product>.Empty.With("Code", null).With("Name", "x"))));

        // The layout is "x". One block of two rows begins with the key 1. The one index is unknown.
        var compact = Decode<Table<int, Line>>(Convert.FromHexString("A16178" + "82" + "8183010248" + "8201616282026161" + "8182617980"));
        Assert.Equal([new(2, "a"), new(1, "b")], compact.ByText());
    }

    [Theory]
    [InlineData("828201616182016162", "two rows with one key")]
    [InlineData("828202616182016162", "not in the order")]
    [InlineData("A161788281830102488201616282016161" + "80", "two rows with one key")]
    [InlineData("A161788281830002488201616282026161" + "80", "stated key")]
    [InlineData("A161788281830101488201616282026161" + "80", "bytes follow")]
    [InlineData("A161788281830100488201616282026161" + "80", "number of rows")]
    [InlineData("A161788282830102488201616282036161" + "8302014482026161" + "80", "not in the order")]
    public void Wrong_bytes_are_a_typed_error(string hex, string cause) =>
        Assert.Contains(cause, Assert.Throws<WireFormatException>(() => Decode<Table<int, Line>>(Convert.FromHexString(hex))).Message);

    [Fact]
    public void An_action_cannot_hold_the_compact_form() =>
        Assert.Throws<WireFormatException>(() => Decode<Table<int, Line>>(Encode(Lines, isCompact: true), isCompact: false));

    [Fact]
    public void A_view_a_change_and_a_comparison_decode_few_blocks()
    {
        var bytes = Encode(Products(50_000), isCompact: true);
        var one = Decode<Table<int, Product>>(bytes);
        var other = Decode<Table<int, Product>>(bytes);
        var few = Allocated(() =>
        {
            Assert.Equal(20, one.ByGroup(3).Take(20).Count(static row => row.Group == 3));
            Assert.Single(one.Update(777, static row => row with { Price = 99 }).ChangesSince(other));
        });
        Assert.Equal(bytes, Encode(one, isCompact: true));
        Assert.InRange(few, 1, Allocated(() => Assert.Equal(49_999, one.Max(static row => row.Id))) / 20);
    }

    [Fact]
    public void Another_layout_is_decoded_at_once_and_gets_its_own_indexes()
    {
        var bytes = Encode(Lines, isCompact: true);
        var later = Decode<Table<int, LaterLine>>(bytes);
        Assert.Equal(new LaterLine(99, "t00", 7), later.ByWeight(7)[0]);
        Assert.Equal(Lines, Decode<Table<int, Line>>(Encode(later, isCompact: true)));
        Assert.Throws<WireFormatException>(() => Decode<Table<int, Number>>(bytes));
    }

    [Fact]
    public void An_index_with_another_definition_is_built_again()
    {
        var bytes = Encode(Lines, isCompact: true);
        bytes[bytes.AsSpan().LastIndexOf("t00"u8)] = (byte)'a';
        Assert.Throws<WireFormatException>(() => Decode<Table<int, Line>>(bytes).ByText()[0]);
        bytes[bytes.AsSpan().IndexOf("Text"u8)] = (byte)'N';
        Assert.Equal(99, Decode<Table<int, Line>>(bytes).ByText()[0].Id);
    }

    [Fact]
    public void Rows_whose_code_may_refuse_data_are_decoded_at_once()
    {
        var bytes = Encode<Table<int, Picky>>([.. Lines.Select(static line => new Picky(line.Id, line.Text))], isCompact: true);
        bytes[bytes.AsSpan().IndexOf("t50"u8)] = (byte)'x';
        Assert.Throws<ArgumentException>(() => Decode<Table<int, Picky>>(bytes));
    }

    [Fact]
    public async Task The_hash_of_a_state_is_the_same_before_and_after_a_cut()
    {
        await using var store = await BookStore.OpenAsync(null, Cancel);
        var text = ReplicatedText.Empty.Insert(0, "words", new Dot(store.Source, 1, 0)).Value;
        for (var i = 0; i < 40; i++)
            store.Dispatch(new Page(("b", i), text, i == 0 ? Lines : []).PrepareAdd(), new Line(i, "é").PrepareAdd());
        var before = store.State;
        var hash = store.ComputeStateHash();
        Assert.NotNull(await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel));
        Assert.NotSame(before.Pages, store.State.Pages);
        Assert.Equal(hash, store.ComputeStateHash());
        Assert.Equal(before, store.State);
    }

    [Theory]
    [InlineData("818107", "cannot change 'Id'")]
    [InlineData("86808080808081F5", "cannot change 'IsApproved'")]
    [InlineData("82808261616162", "several values")]
    [InlineData("828081F6", "Expected")]
    public void A_forged_patch_cannot_be_read(string hex, string cause) =>
        Assert.Contains(cause, Assert.Throws<WireFormatException>(() => Decode<Patch<Product>>(Convert.FromHexString(hex))).Message);

    [Fact]
    public void Tables_and_patches_are_plain_JSON()
    {
        const string Rows = """[{"id":1,"text":"a"},{"id":2,"text":"b"}]""";
        var table = JsonSerializer.Deserialize(Rows, ShopJson.Default.TableInt32Line)!;
        Assert.Equal("b", table[2].Text);
        Assert.Equal(Rows, JsonSerializer.Serialize(table, JsonSerializerOptions.Web));
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize(Rows.Replace('2', '1'), ShopJson.Default.TableInt32Line));

        var patch = JsonSerializer.Deserialize("""{"code":null,"Price":2.5}""", ShopJson.Default.PatchProduct);
        Assert.Equal(Patch<Product>.Empty.With("Price", 2.5m).With("Code", null), patch);
        Assert.Equal("""{"price":2.5,"code":null}""", JsonSerializer.Serialize(patch, JsonSerializerOptions.Web));
    }

    [Theory]
    [InlineData("""{"isApproved":true}""")]
    [InlineData("""{"name":null}""")]
    [InlineData("""{"group":1,"Group":2}""")]
    [InlineData("[]")]
    public void A_wrong_patch_in_JSON_is_refused(string json) =>
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<Patch<Product>>(json, JsonSerializerOptions.Web));
}

[Row("Line"), SortedBy(nameof(Weight), nameof(Text))]
public sealed partial record LaterLine(int Id, string Text, int Weight = 7);

[Row]
internal sealed partial record Number(int Id, int Value);

[Row]
#pragma warning disable SCUT0033 // The test needs a row whose decoding can fail.
internal sealed partial record Picky(int Id, string Text)
#pragma warning restore SCUT0033
{
    public string Text { get; init; } = Text[0] == 't' ? Text : throw new ArgumentException("It must begin with t.", nameof(Text));
}

public sealed record Book(
    [EditedBy(AccessRole.Writer)] Table<(string Book, int Number), Page> Pages, [EditedBy(AccessRole.Writer)] Table<int, Line> Lines);

[GossipStore(typeof(Book), StateVersion = 1)]
public sealed partial class BookStore;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Table<int, Line>)), JsonSerializable(typeof(Line))]
[JsonSerializable(typeof(Patch<Product>)), JsonSerializable(typeof(Product))]
internal sealed partial class ShopJson : JsonSerializerContext;
