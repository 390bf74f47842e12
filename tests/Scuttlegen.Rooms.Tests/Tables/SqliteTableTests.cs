using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms.Tests.Tables;

public sealed class SqliteTableTests : TableTests
{
    private readonly Microsoft.Data.Sqlite.SqliteConnection _connection = new("Data Source=:memory:");

    private protected override Reading[] Refused => [new(10, Share: double.NaN), new(11, Text: null!)];

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _connection.DisposeAsync();
    }

    private protected override async Task<ShopDatabase> CreateAsync()
    {
        await _connection.OpenAsync();
        return new ShopDatabase(options => options.UseSqlite(_connection));
    }
}
