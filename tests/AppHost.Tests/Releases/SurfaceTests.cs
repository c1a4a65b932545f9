using AppHost.Tests.Deployments;

namespace AppHost.Tests.Releases;

/// <summary>The first promise of docs/integrating/compatibility.md: nothing that a release offers is removed or renamed.</summary>
public sealed class SurfaceTests
{
    private static readonly Lazy<Task<IReadOnlyList<Promise>>> _current = new(() => Surface.OfAsync(Checkout.Current));
    private static readonly Lazy<Task<IReadOnlyList<Promise>>> _clients = new(() => ClientSurface.OfAsync(Checkout.Current));

    public static TheoryData<string> Commits => [.. ReleaseRecords.Chosen];

    public static TheoryData<string> NumberedCommits => [.. ReleaseRecords.Commits.Where(ReleaseRecords.IsNumbered)];

    private static IEnumerable<Promise> Released =>
        ReleaseRecords.Commits.SelectMany(commit => ReleaseRecords.Read(commit, ReleaseRecords.SurfaceFile));

    [Theory]
    [MemberData(nameof(Commits))]
    public async Task Every_route_field_flag_script_and_setting_of_a_release_still_exists(string commit) =>
        ReleaseRecords.AssertKept(commit, ReleaseRecords.SurfaceFile, await _current.Value);

    [Theory]
    [MemberData(nameof(NumberedCommits))]
    public async Task Every_command_of_vp_and_member_of_the_client_of_a_release_still_exists(string commit) =>
        ReleaseRecords.AssertKept(commit, ReleaseRecords.ClientsFile, await _clients.Value);

    [Fact]
    public async Task Every_exception_is_needed() =>
        Assert.Empty(ReleaseRecords.Exceptions.Except(Surface.Broken(Released, await _current.Value)));

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("\"--ephemeral\"", "\"--temporary\"", "command run: --ephemeral")]
    [InlineData("\"--keep=\"", "\"--retain=\"", "command backup-tool backup: --keep")]
    [InlineData("  back)", "  undo)", "command deploy/replace: back")]
    [InlineData("\"NODE_URL\"", "\"NODE_ADDRESS\"", "settings: node_url")]
    [InlineData("\"api_key\"", "\"key\"", "response upload-api POST /api/v1/auth/register: .api_key:string")]
    [InlineData("location = /workers", "location = /pool", "gateway http Processing.Worker: /workers")]
    [InlineData("~^/stats/?$ 1;", "", "gateway http Storage.Metadata: /stats")]
    public async Task A_change_in_the_sources_is_found(string before, string after, string expected)
    {
        var current = await _current.Value;
        var changed = Checkout.Current with { Read = file => Checkout.Current.Read(file).Replace(before, after, StringComparison.Ordinal) };

        var broken = Surface.Broken(Released, Surface.OfSources(changed, current));

        Assert.Contains(current, promise => $"{promise}" == expected);
        Assert.Contains(broken, promise => $"{promise}" == expected);
    }

    [Theory]
    [InlineData("json Node Report: free status uptime", "")]
    [InlineData("json Node Health: free state", "status")]
    [InlineData("json Node Report: free state", "free status")]
    [InlineData("json Player Health: free status", "free status")]
    public void A_type_can_be_renamed_but_not_its_fields(string current, string missing)
    {
        var broken = Surface.Broken(Surface.Parse(["json Node Health: free status"]), Surface.Parse([current]));

        Assert.Equal(missing, string.Join(' ', broken.Select(promise => promise.Item)));
    }

    [Fact]
    public async Task Projects_can_move_to_another_folder()
    {
        var (version, services) = (Checkout.Current, await _current.Value);
        var projects = version.ProductFiles(".csproj").Select(file => file.Split('/')[0]).ToHashSet();
        var files = version.Files.ToDictionary(file => projects.Contains(file.Split('/')[0]) ? $"moved/{file}" : file);

        var moved = version with { Files = [.. files.Keys], Read = file => version.Read(files[file]) };

        Assert.Equal(version.Services, moved.Services);
        Assert.Empty(Surface.Broken(Surface.OfSources(version, services), Surface.OfSources(moved, services)));
    }

    [Theory]
    [MemberData(nameof(Commits))]
    [Trait("Category", "Soak")]
    public async Task The_record_of_a_release_is_what_its_commit_has(string commit)
    {
        using var release = await PreviousVersion.BuildAsync(commit);

        ReleaseRecords.Check(commit, ReleaseRecords.SurfaceFile, await Surface.OfAsync(await release.CheckoutAsync()));
        if (ReleaseRecords.IsNumbered(commit))
        {
            await release.BuildProjectsAsync(ClientSurface.Project);
            ReleaseRecords.Check(commit, ReleaseRecords.ClientsFile, await ClientSurface.OfAsync(await release.CheckoutAsync()));
        }
    }
}
