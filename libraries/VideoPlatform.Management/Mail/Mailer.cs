namespace VideoPlatform.Management.Mail;

/// <summary>Sends one kind of mail, one at a time. Each kind has its own queue, so that a reset never waits for invitations.</summary>
public abstract class Mailer<T>(string name, MailSender sender, PollPace pace, TimeProvider time, ILogger logger)
    : DueWork<T>(name, pace, time, logger)
    where T : class, IDueItem
{
    protected override int Slots => sender.IsEnabled ? 1 : 0;

    /// <summary>Leases the next due mail for <see cref="MailSender.Lease"/>.</summary>
    protected abstract Task<T?> ClaimAsync(CancellationToken ct);

    protected abstract Task FinishAsync(T mail, AttemptOutcome outcome, CancellationToken ct);

    /// <param name="token">The secret in its link. A spam filter's refusal can quote it.</param>
    protected async Task<AttemptOutcome> SendAsync(string to, (string Subject, string Text) content, string? token, CancellationToken ct) =>
        await sender.SendAsync(to, content, MailSender.Lease / 4, ct) is var (reason, isPermanent)
            ? new(isPermanent ? AttemptEnd.GivenUp : AttemptEnd.Retry, token is null ? reason : reason.Replace(token, "..."))
            : new(AttemptEnd.Done);

    protected sealed override async Task<IReadOnlyList<T>> ClaimAsync(IEnumerable<T> running, int free, CancellationToken ct) =>
        await ClaimAsync(ct) is { } mail ? [mail] : [];

    protected sealed override Task RecordAsync(IReadOnlyList<(T Item, AttemptOutcome Outcome)> ended, CancellationToken ct) =>
        FinishAsync(ended[0].Item, ended[0].Outcome, ct);
}
