namespace NativePrices;

public static class Prices
{
    public static int Of(int tickets) => tickets * 2;
}
