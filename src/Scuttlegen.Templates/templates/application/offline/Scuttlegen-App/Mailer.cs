namespace Shopping;

/// <summary>Writes mails into the log. Give a real mail service the key, so that it can drop a repetition.</summary>
public class Mailer(ILogger<Mailer> logger)
{
    public virtual Task SendAsync(string text, string idempotencyKey)
    {
        logger.LogInformation("Mail {Key}: {Text}", idempotencyKey, text);
        return Task.CompletedTask;
    }
}
