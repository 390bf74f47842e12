namespace OrderDesk.Server;

public sealed class Article
{
    public int Id { get; set; }
    public string Name { get; set; } = "";
    public decimal Price { get; set; }
    public decimal Cost { get; set; }
    public int Stock { get; set; }

    /// <summary>Becomes the price in the next night.</summary>
    public decimal? NextPrice { get; set; }
}

public sealed class Account
{
    public string Id { get; set; } = "";
    public string Rep { get; set; } = "";
    public string Name { get; set; } = "";
    public string Contact { get; set; } = "";
    public string Email { get; set; } = "";
    public string Phone { get; set; } = "";
    public string Street { get; set; } = "";
    public string Postcode { get; set; } = "";
    public string City { get; set; } = "";
    public string Country { get; set; } = "";
    public string VatId { get; set; } = "";
    public string OpeningHours { get; set; } = "";
    public string DeliveryNotes { get; set; } = "";
    public bool HasLoadingDock { get; set; }
    public decimal CreditLimit { get; set; }
    public string InternalNotes { get; set; } = "";
}

public sealed class SalesOrder
{
    public int Id { get; set; }

    /// <summary>Names the order before it has a number.</summary>
    public Guid Reference { get; set; } = Guid.NewGuid();
    public string AccountId { get; set; } = "";
    public string? PlacedBy { get; set; }
    public OrderStatus Status { get; set; } = OrderStatus.Booked;
    public DateOnly ShipsOn { get; set; }
    public decimal Total { get; set; }
    public string? Signature { get; set; }
    public ICollection<SalesLine> Lines { get; init; } = [];
}

public sealed record SalesLine(int Position, int ArticleId, int Quantity, decimal Price);
