using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.YearEnd;

/// <param name="GroupIds">Stand for their members, without managers.</param>
[StrictBody]
public sealed record SelectionRequest(IReadOnlyList<Guid>? UserIds, IReadOnlyList<Guid>? GroupIds);

/// <summary>A selected account, with the numbers of what it owns.</summary>
/// <param name="OtherGroups">The number of its groups that are not selected.</param>
public sealed record SelectedAccount(
    Guid Id,
    string Email,
    string Role,
    bool Disabled,
    int Videos,
    int Playlists,
    int Channels,
    int OtherGroups
);

/// <param name="Accounts">By address.</param>
/// <param name="Admins">The number of selected admins. They are left out, and changed one by one.</param>
public sealed record SelectionBody(IReadOnlyList<SelectedAccount> Accounts, int Admins);

/// <param name="Action">viewer or user for that role; suspend, reinstate or delete.</param>
/// <param name="KeepContent">With delete: leaves what they own to the admins.</param>
[StrictBody]
public sealed record AccountBatchRequest(
    IReadOnlyList<Guid>? UserIds,
    [property: Field(FieldSyntax.Keyword)] string? Action,
    bool? KeepContent
);

/// <param name="Action">delete.</param>
[StrictBody]
public sealed record GroupBatchRequest(IReadOnlyList<Guid>? GroupIds, [property: Field(FieldSyntax.Keyword)] string? Action);

/// <param name="Skipped">Those that do not exist, or are admins.</param>
/// <param name="Remaining">Those for which the time did not suffice. Send them again.</param>
public sealed record SelectionOutcome(int Changed, IReadOnlyList<Guid> Skipped, IReadOnlyList<Guid> Remaining);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SelectionRequest))]
[JsonSerializable(typeof(SelectionBody))]
[JsonSerializable(typeof(AccountBatchRequest))]
[JsonSerializable(typeof(GroupBatchRequest))]
[JsonSerializable(typeof(SelectionOutcome))]
internal sealed partial class SelectionJson : JsonSerializerContext;
