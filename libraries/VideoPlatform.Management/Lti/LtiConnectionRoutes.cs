using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Moderation;

namespace VideoPlatform.Management.Lti;

/// <summary>
/// Lets an instructor use an existing account inside the learning platform. The code travels from the account to the launch: in the other
/// direction, a stranger's link would need only one click to connect the stranger.
/// </summary>
internal static class LtiConnectionRoutes
{
    private const string Sample = """{"code":"k3Jd"}""";

    private static readonly TimeSpan _codeLife = TimeSpan.FromMinutes(10);

    public static void MapLtiConnections(this IEndpointRouteBuilder routes)
    {
        var own = routes.MapGroup("/api/v1/auth/lti/connections").RequireAuthorization();
        own.MapGet("/", ListAsync)
            .Describe("listLtiConnections", "List the learning platforms that this account has connected")
            .Returns<LtiConnectionsBody>(200, "All of them.", """{"platforms":["Moodle"]}""");
        own.MapPost("/", CreateCodeAsync)
            .Describe("createLtiCode", "Create a code that connects this account")
            .Note("Needs a login's token.")
            .Returns<LtiCodeBody>(201, "It works once, for ten minutes.", Sample);
        own.MapDelete("/", DisconnectAsync)
            .Describe("disconnectLti", "Disconnect this account from all learning platforms")
            .Returns(204, "Its launches have ended. Courses keep what it has linked.");
        routes
            .MapLtiSession(isForInstructors: true)
            .MapPost("/account", ConnectAsync)
            .AllowViewers()
            .Describe("connectLti", "Use an existing account for this person's launches")
            .InLtiSession()
            .Takes<LtiCodeBody>(Sample)
            .Returns(204, "Connected. That account now owns what the person has uploaded in launches.")
            .Fails(Problems.StorageQuotaExceeded);
        routes
            .MapLtiSession(isForInstructors: false)
            .MapPost("/code", VerifyAsync)
            .AllowViewers()
            .Describe("sendLtiCode", "Give a code of the connected account's second factor")
            .InLtiSession()
            .Takes<LtiCodeBody>("""{"code":"123456"}""")
            .Returns(204, "This launch needs no further code.")
            .Fails(Problems.WrongCode);
    }

    private static async Task<IResult> VerifyAsync(LtiCodeBody body, HttpContext http, SecondFactorCheck factors, LtiSessions sessions)
    {
        var (session, ct) = (http.Request.Launch(), http.RequestAborted);
        var (refusal, hasPassed) = session.NeedsCode
            ? await factors.VerifyAsync(session.User.Id, SignInWay.Launch, body.Code, http.Response, ct)
            : default;
        if (hasPassed)
        {
            await sessions.RecordCodeAsync(session, ct);
        }

        return refusal ?? Results.NoContent();
    }

    private static async Task<IResult> ListAsync(Caller caller, LtiIdentities identities, CancellationToken ct) =>
        PlainJson.Answer(new LtiConnectionsBody(await identities.ListAsync(caller.UserId, ct)), LtiJson.Default.LtiConnectionsBody);

    private static async Task<IResult> CreateCodeAsync(Caller caller, LtiCodes codes, CancellationToken ct) =>
        caller.LoginId is null
            ? Problems.Forbidden.ToResult("This needs a login, not an API key.")
            : PlainJson.Answer(
                new LtiCodeBody(await codes.CreateAsync(caller.UserId, LtiCodes.Connect, _codeLife, ct)),
                LtiJson.Default.LtiCodeBody,
                statusCode: Status201Created
            );

    private static async Task<IResult> DisconnectAsync(Caller caller, LtiIdentities identities, CancellationToken ct)
    {
        await identities.DisconnectAsync(caller.UserId, ct);
        return Results.NoContent();
    }

    private static async Task<IResult> ConnectAsync(
        LtiCodeBody body,
        HttpRequest request,
        LtiCodes codes,
        LtiIdentities identities,
        VideoTransfers transfers,
        CancellationToken ct
    )
    {
        var (session, code) = (request.Launch(), body.Code ?? "");
        if (session is { User.Role: Role.Viewer, IsGuest: false })
        {
            return Problems.Forbidden.ToResult("A viewer can only watch. Ask an admin for the user role.");
        }

        var refusal = Problems.InvalidField.ToResult("The code is wrong, was used or has expired.");
        if (session.IsConnected || await codes.FindAsync(LtiCodes.Connect, code, ct) is not { } userId || userId == session.User.Id)
        {
            return refusal;
        }

        if (await identities.IsUploadingAsync(session.User.Id, ct))
        {
            return Problems.Forbidden.ToResult("An upload is unfinished. Connect the account once it has finished or expired.");
        }

        // The videos move first, so that an interrupted request can be repeated.
        TransferBody? moved;
        do
        {
            moved = await transfers.MoveBatchAsync(session.User.Id, userId, ct);
        } while (moved is { Complete: false });

        return moved is not null && await identities.ConnectAsync(session, code, ct) ? Results.NoContent() : refusal;
    }
}
