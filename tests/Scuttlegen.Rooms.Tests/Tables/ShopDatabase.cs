using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms.Tests.Tables;

/// <summary>A database with pooled contexts, and the projection of the room "mill", whose state is its rows.</summary>
internal sealed class ShopDatabase : IAsyncDisposable
{
    private readonly ServiceProvider _services;
    private readonly List<Func<Shop, IEnumerable<ShopRow>>> _readers = [];
    private TableProjection<ShopRow[]>? _projection;

    public ShopDatabase(Action<DbContextOptionsBuilder> configure)
    {
        _services = new ServiceCollection()
            .AddDbContextPool<Shop>(options => configure(options.LogTo(Statements.Add, [RelationalEventId.CommandExecuting])))
            .BuildServiceProvider();
        Use(static shop => shop.Database.EnsureCreated());
    }

    public ProjectedTables<ShopRow[]> Tables { get; } = new(typeof(Shop), hasRooms: true);

    /// <summary>The statements since the last write began.</summary>
    public List<string> Statements { get; } = [];

    /// <summary>Whether the projections that are added next say which rows differ, as those of a state's tables do.</summary>
    public bool KnowsChanges { get; set; }

    public long Updates { get; set; }

    public static string[] Describe(IEnumerable<ShopRow> rows) =>
        [.. rows.Select(static row => row.GetType().Name + Describe(JsonSerializer.SerializeToNode<object>(row))).Order()];

    public ShopDatabase Project<T>(Func<IQueryable<T>, IEnumerable<T>>? read = null)
        where T : ShopRow
    {
        var all = static (string _, ShopRow[] rows) => rows.OfType<T>();
        var differing = static (string _, ShopRow[] rows, ShopRow[] other) => rows.OfType<T>().Where(row => !other.Contains(row));
        Tables.Add(static (Shop shop) => shop.Set<T>(), new RowSource<ShopRow[]>(all, KnowsChanges ? differing : null));
        read ??= static rows => rows;
        _readers.Add(shop => read(shop.Set<T>().IgnoreQueryFilters().Where(static row => row.Room == "mill")));
        return this;
    }

    public void Reopen() => _projection = null;

    /// <returns>What is set aside; <see langword="null"/> if nothing is.</returns>
    public async Task<string?> WriteAsync(params ShopRow[] rows)
    {
        Statements.Clear();
        _projection ??= new TableProjection<ShopRow[]>(Tables, "mill");
        await using var scope = _services.CreateAsyncScope();
        try
        {
            await _projection.WriteAsync(rows, new(++Updates), scope.ServiceProvider, TestContext.Current.CancellationToken);
            return null;
        }
        catch (IncompleteProjectionException incomplete)
        {
            return incomplete.Message;
        }
    }

    public async Task FollowsAsync(params ShopRow[] rows)
    {
        var problem = await WriteAsync(rows);
        Assert.True(problem is null, problem);
        Holds(rows);
    }

    public void Holds(params ShopRow[] rows) => Assert.Equal(Describe(rows), Describe(Read()));

    public List<ShopRow> Read() => Use(shop => _readers.SelectMany(read => read(shop)).ToList());

    public void Execute(string sql) => Use(shop => shop.Database.ExecuteSqlRaw(sql));

    public T Use<T>(Func<Shop, T> work)
    {
        using var scope = _services.CreateScope();
        return work(scope.ServiceProvider.GetRequiredService<Shop>());
    }

    public ValueTask DisposeAsync() => _services.DisposeAsync();

    private static string Describe(JsonNode? node) => node switch
    {
        JsonObject members => $"({string.Join(' ', members.Select(static member => Describe(member.Value)))})",

        // Children in a table have no order.
        JsonArray items when items.GetPropertyName() is "Lines" or "Discounts" or "Phones" or "Folders" =>
            $"[{string.Join(' ', items.Select(Describe).Order())}]",
        _ => node?.ToJsonString() ?? "null",
    };
}
