namespace Scuttlegen.Monitoring;

/// <summary>Holds a member of a record that is no part of the record's equality, such as a duration that grows with each reading.</summary>
internal readonly record struct Uncompared<T>(T Value)
{
    public bool Equals(Uncompared<T> other) => true;

    public override int GetHashCode() => 0;
}
