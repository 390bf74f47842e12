using System;

public sealed class Visits
{
    public DateTime Last { get; private set; }

    public void When(object visited) => Last = DateTime.UtcNow; // SCUT1001
}
