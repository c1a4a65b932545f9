namespace VideoPlatform.Client;

/// <param name="Status">201 if it was invited, 400 if it is no address, 403 if it is not allowed, 409 if it has an account.</param>
public sealed record InvitationOutcome(string Email, int Status, string? Url);
