using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Groups;

/// <summary>A class list in the body, and how to read it in the query.</summary>
internal sealed record MemberListRequest(
    HttpRequest Http,
    [FromQuery(Name = "role")] string? SentRole,
    [FromQuery(Name = "account_role")] string? SentAccountRole,
    [FromQuery(Name = "sheet")] string? Sheet,
    [FromQuery(Name = "column")] string? Column,
    [FromQuery(Name = "name_column")] string? NameColumn,
    [FromQuery(Name = "surname_column")] string? SurnameColumn
)
{
    /// <summary>Null if there is no such role.</summary>
    public string? MemberRole => GroupAccess.RoleOf(SentRole?.Trim().ToLowerInvariant());

    public string? AccountRole => string.IsNullOrWhiteSpace(SentAccountRole) ? null : SentAccountRole.Trim().ToLowerInvariant();

    public bool NamesColumn => !string.IsNullOrWhiteSpace($"{Column}{NameColumn}{SurnameColumn}");
}

/// <summary>The routes of <c>/api/v1/groups/{groupId}/members</c> that take a class list.</summary>
internal static class MemberImportRoutes
{
    public static void MapMemberImport(this RouteGroupBuilder members)
    {
        members
            .MapPost("/", AddAsync)
            .Describe("addGroupMembers", "Add the people in a text, a CSV file or an .xlsx file")
            .Note("A verified address becomes a member. Any other gets an offer, whether or not it has an account.")
            .TakesList()
            .Returns<MemberLinesBody>(200, "An outcome for each address, and for each line without one.")
            .WithExample("""{"lines":[{"line":1,"text":"user@example.com","outcome":"added"}]}""")
            .Fails(Problems.GroupFull, Problems.UpgradeUnfinished);

        // A route of its own, because a service of 1.0.0 would ignore a parameter and send the invitations.
        members
            .MapPost("/preview", PreviewAsync)
            .Describe("previewGroupMembers", "See whom a list would add, without adding anyone")
            .Note("The dry run of adding a list. It does not say which addresses have an account.")
            .TakesList()
            .Returns<MemberPreviewBody>(200, "How the list is read, or why it would be refused.")
            .WithExample(
                """
                {"sheets":[],"column":"Email","lines":[{"line":2,"text":"user@example.com","outcome":"ready","name":"Ada Berg"}],
                 "columns":[{"name":"Name","example":"Ada Berg","has_addresses":false},
                  {"name":"Email","example":"user@example.com","has_addresses":true}]}
                """
            );
    }

    private static OperationDoc TakesList(this OperationDoc route) =>
        route
            .Query<string>("role", "Of the new members: `member` (the default) or `manager`.")
            .Query<string>(
                "account_role",
                "Of the accounts that the links create: `viewer`, or `user` if registration is open. By default, registration decides."
            )
            .Query<string>("sheet", "The name of the workbook's sheet to read, if several have addresses.")
            .Query<string>("column", "The heading or the number of the column to read, if several have addresses.")
            .Query<string>("name_column", "The column with the people's names. Without it, no names are stored.")
            .Query<string>("surname_column", "The column with their last names, if these have their own.")
            .Takes(new("text/csv"))
            .Fails(
                Problems.Forbidden,
                Problems.InvalidField,
                Problems.RegistrationClosed,
                Problems.TooLarge,
                Problems.UnsupportedMediaType
            );

    private static async Task<IResult> AddAsync(
        Caller caller,
        string groupId,
        [AsParameters] MemberListRequest request,
        GroupAccess access,
        MemberImport import,
        CancellationToken ct
    ) =>
        FieldNames.KeyOf($"{request.Http.HttpContext.Response.Headers[Headers.IgnoredFields]}").Contains("dryrun", StringComparison.Ordinal)
            ? Problems.InvalidField.ToResult("For a dry run, send the list to members/preview.")
            : await access.EditAsync(caller, groupId, editor => import.AddAsync(editor, request, ct), ct);

    private static Task<IResult> PreviewAsync(
        Caller caller,
        string groupId,
        [AsParameters] MemberListRequest request,
        GroupAccess access,
        MemberImport import,
        CancellationToken ct
    ) => access.EditAsync(caller, groupId, _ => import.PreviewAsync(request, ct), ct);
}
