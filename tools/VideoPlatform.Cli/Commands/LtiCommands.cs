namespace VideoPlatform.Cli.Commands;

internal static class LtiCommands
{
    private static readonly Argument<Guid> _platform = new("platform") { Description = "An id from 'vp lti list'" };
    private static readonly Argument<Guid> _use = new("use") { Description = "An id from 'vp lti uses'" };
    private static readonly Option<Guid?> _like = new("--like") { Description = "All that this course from 'vp lti courses' can watch" };
    private static readonly Option<string> _name = new("--name") { Description = "The name that owners see" };
    private static readonly Option<string> _issuer = new("--issuer") { Description = "The platform's issuer", Required = true };
    private static readonly Option<string> _client = new("--client-id") { Description = "The tool's id there", Required = true };
    private static readonly Option<string> _deployments = new("--deployments") { Description = "All deployment ids, with commas" };
    private static readonly Option<string> _authorization = new("--authorization-url") { Description = "Where logins go" };
    private static readonly Option<string> _token = new("--token-url") { Description = "Where the platform issues access tokens" };
    private static readonly Option<string> _keys = new("--jwks-url") { Description = "The platform's public keys" };
    private static readonly Option<string> _audience = new("--token-audience") { Description = "If it differs from the token URL" };
    private static readonly Symbol[] _settings = [_name, _deployments, _authorization, _token, _keys, _audience];

    public static Command All() =>
        new("lti", "Connect learning platforms as an admin, and decide which of their courses watch your videos")
        {
            CommandCall.Define("list", "List the learning platforms", [], async (call, ct) =>
                Print(call, (await call.Client.GetLtiSetupAsync(ct)).Platforms)
            ),
            CommandCall.Define("link", "Create an address for dynamic registration", [], LinkAsync),
            CommandCall.Define("add", "Connect a learning platform by hand", [_issuer, _client, .. _settings], async (call, ct) =>
                Print(call, [await call.Client.CreateLtiPlatformAsync(EditOf(call), ct)])
            ),
            CommandCall.Define("edit", "Change a learning platform", [_platform, .. _settings], async (call, ct) =>
                Print(call, [await call.Client.UpdateLtiPlatformAsync(call.Get(_platform), EditOf(call), ct)])
            ),
            CommandCall.Define(
                "check",
                "Check that a learning platform and this site can read each other's keys",
                [_platform],
                (call, ct) => call.Client.CheckLtiPlatformAsync(call.Get(_platform), ct)
            ),
            CommandCall.Define("remove", "Remove a learning platform, with its courses and grades", [_platform], (call, ct) =>
                call.Client.DeleteLtiPlatformAsync(call.Get(_platform), ct)
            ),
            CommandCall.Define("uses", "List the courses that link to your videos, playlists and channels", [], UsesAsync),
            CommandCall.Define("courses", "List the courses that can watch something of yours", [], CoursesAsync),
            CommandCall.Define("allow", "Let a course watch", [_use, _like], AllowAsync),
            CommandCall.Define("end", "End a course's access", [_use], (call, ct) => call.Client.EndLtiUseAsync(call.Get(_use), ct)),
        };

    private static LtiPlatformEdit EditOf(CommandCall call) =>
        new(
            call.Get(_name),
            call.Get(_issuer),
            call.Get(_client),
            call.Get(_deployments)?.Split(','),
            call.Get(_authorization),
            call.Get(_token),
            call.Get(_keys),
            call.Get(_audience)
        );

    private static void Print(CommandCall call, IReadOnlyList<LtiPlatformInfo> platforms) =>
        call.Print.Table(platforms, ["ID", "NAME", "ISSUER", "CLIENT", "DEPLOYMENTS"], each =>
            [each.Id, each.Name, each.Issuer, each.ClientId, string.Join(',', each.DeploymentIds)]
        );

    private static async Task LinkAsync(CommandCall call, CancellationToken ct)
    {
        var link = await call.Client.CreateLtiRegistrationLinkAsync(ct);
        call.Print.Result(link, link.Url);
    }

    private static async Task CoursesAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(
            await call.Client.ListLtiCoursesAsync(ct).ToListAsync(ct),
            ["ID", "USES", "PLATFORM", "DEPLOYMENT", "CONTEXT", "COURSE"],
            each => [each.Id, each.Uses, each.Platform, each.DeploymentId, each.ContextId, each.Name]
        );

    private static async Task AllowAsync(CommandCall call, CancellationToken ct)
    {
        if (call.Get(_like) is not { } earlier)
        {
            await call.Client.AllowLtiUseAsync(call.Get(_use), ct);
            return;
        }

        // The API refuses an empty id like any course that has not asked.
        var asking = await call.Client.ListLtiUsesAsync(ct: ct).FirstOrDefaultAsync(use => use.Id == call.Get(_use), ct);
        var uses = await call.Client.ListLtiCourseUsesAsync(earlier, ct).ToListAsync(ct);
        await call.Client.AllowLtiCourseAsync(asking?.CourseId ?? Guid.Empty, uses.ConvertAll(use => use.Id), ct);
        Print(call, await call.Client.ListLtiCourseUsesAsync(asking!.CourseId, ct).ToListAsync(ct));
    }

    private static async Task UsesAsync(CommandCall call, CancellationToken ct) =>
        Print(call, await call.Client.ListLtiUsesAsync(ct: ct).ToListAsync(ct));

    private static void Print(CommandCall call, List<LtiUseInfo> uses) =>
        call.Print.Table(uses, ["ID", "STATE", "PLATFORM", "DEPLOYMENT", "CONTEXT", "COURSE", "TITLE"], each =>
            [each.Id, each.State, each.Platform, each.DeploymentId, each.ContextId, each.Course, each.Title]
        );
}
