namespace Lifecycle.Store.Accounts;

public enum Role
{
    User,

    /// <summary>Can see and change everything.</summary>
    Admin,

    /// <summary>Can watch, but not upload or broadcast.</summary>
    Viewer,
}

/// <summary>The names of roles in the database and the API.</summary>
public static class RoleNames
{
    public static string Name(this Role role) => role.ToString().ToLowerInvariant();

    public static Role? Parse(string? name) =>
        name switch
        {
            "viewer" => Role.Viewer,
            "user" => Role.User,
            "admin" => Role.Admin,
            _ => null,
        };
}

/// <param name="ApiKeyVersion">Version of the default API key, which is derived from it. Starts at 1.</param>
public sealed record User(Guid Id, string Email, Role Role, int ApiKeyVersion)
{
    /// <summary>The tier of accounts that were not assigned to another.</summary>
    public const string DefaultTier = "default";

    /// <summary>Selects the account's rate limits in the configuration.</summary>
    public string Tier { get; init; } = DefaultTier;

    /// <summary>Videos a day. Null: the configured default; 0: no quota.</summary>
    public int? DailyQuota { get; init; }

    public DateTimeOffset CreatedAt { get; init; }

    public bool IsSuspended { get; init; }

    /// <summary>Whether it only holds the content that a person has left to the admins.</summary>
    public bool HasLeft => IsSuspended && Email == $"{Id}@former.invalid";
}
