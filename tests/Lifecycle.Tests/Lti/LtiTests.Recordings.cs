using System.Net;
using System.Text;
using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    private const string LaunchRecordings = "/api/v1/lti/session/recordings";

    [Fact]
    public async Task A_launch_records_and_discards_but_reaches_no_other_upload_of_its_account()
    {
        var launch = await LaunchAsync("teacher 2", "b");
        using var uploader = _host.Client((await launch.ExpectAsync("POST lti/session/upload-token", null, "201")).Field("token"));
        using var plain = await uploader.SendAsync(HttpMethod.Post, "/files", ("Tus-Resumable", "1.0.0"), ("Upload-Length", "100000"));
        var other = $"{plain.Headers.Location}".Split('/')[^1];
        using var created = await launch.SendAsync(
            HttpMethod.Post,
            LaunchRecordings,
            ("Tus-Resumable", "1.0.0"),
            ("Upload-Defer-Length", "1")
        );
        var own = $"{created.Headers.Location}";

        Assert.Equal(HttpStatusCode.OK, await AskAsync(launch, HttpMethod.Head, own));
        Assert.Equal(HttpStatusCode.Forbidden, await AskAsync(await LaunchAsync("pupil", "b"), HttpMethod.Head, own));
        Assert.Equal(HttpStatusCode.NotFound, await AskAsync(await LaunchAsync("teacher 3", "b"), HttpMethod.Delete, own));
        Assert.Equal(HttpStatusCode.Forbidden, await AskAsync(launch, HttpMethod.Delete, $"{LaunchRecordings}/{other}"));
        var continues = $"continues {Convert.ToBase64String(Encoding.ASCII.GetBytes(other))}";
        Assert.Equal(HttpStatusCode.Forbidden, await AskAsync(launch, HttpMethod.Post, LaunchRecordings, continues));
        Assert.Equal(HttpStatusCode.NoContent, await AskAsync(launch, HttpMethod.Delete, own));
        Assert.Equal(HttpStatusCode.NotFound, await AskAsync(launch, HttpMethod.Head, own));

        static async Task<HttpStatusCode> AskAsync(HttpClient client, HttpMethod method, string path, string metadata = "title QQ==")
        {
            using var response = await client.SendAsync(
                method,
                path,
                ("Tus-Resumable", "1.0.0"),
                ("Upload-Defer-Length", "1"),
                ("Upload-Metadata", metadata)
            );
            return response.StatusCode;
        }
    }
}
