namespace Warehouse.Demo;

/// <summary>Calls the HTTP endpoints of a running site.</summary>
internal sealed class Site(string name, Uri address, HttpClient http, CancellationToken stop)
{
    public async Task PostAsync(params string[] paths)
    {
        Console.WriteLine($"  POST to {name}: {string.Join(", ", paths)}");
        foreach (var path in paths)
        {
            using var answer = await http.PostAsync(new Uri(address, path), null, stop);
            answer.EnsureSuccessStatusCode();
        }
    }

    public async Task<Report> ReadAsync()
    {
        using var health = await http.GetAsync(new Uri(address, "health"), stop);
        using var alive = await http.GetAsync(new Uri(address, "alive"), stop);
        var stock = await http.GetStringAsync(new Uri(address, "stock"), stop);
        return new(stock, await health.Content.ReadAsStringAsync(stop), alive.IsSuccessStatusCode);
    }
}

internal sealed record Report(string Stock, string Health, bool IsAlive)
{
    public override string ToString() => $"{Stock} ({Health}, {(IsAlive ? "alive" : "failed")})";
}
