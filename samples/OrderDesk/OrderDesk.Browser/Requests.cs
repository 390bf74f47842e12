namespace OrderDesk.Browser;

internal static class Requests
{
    /// <returns>Whether the server has answered with success.</returns>
    public static async Task<bool> TrySendAsync(this HttpClient http, HttpMethod method, string path)
    {
        try
        {
            using var request = new HttpRequestMessage(method, path);
            using var answer = await http.SendAsync(request);
            return answer.IsSuccessStatusCode;
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            return false;
        }
    }
}
