using System.Collections.Concurrent;
using System.Data.Common;
using System.Net;
using Amazon.S3;
using Amazon.S3.Model;
using Lifecycle.Store.Objects;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.Data;
using VideoPlatform.ServiceDefaults;

namespace Backup.Tests.Stores;

/// <summary>Buckets of other providers, and keys with few rights.</summary>
public sealed class BucketTests(Servers servers) : IAsyncLifetime
{
    private readonly string _bucket = $"t{Guid.NewGuid():N}";
    private readonly AmazonS3Client _s3 = new S3Settings(servers.Storage).Open();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("bucket-tests-");

    private ObjectStore Direct => new(_s3, new(_bucket));

    private Uri Endpoint => new(Part("Endpoint"));

    public async ValueTask InitializeAsync() => await Direct.EnsureBucketAsync(Ct);

    public ValueTask DisposeAsync()
    {
        _s3.Dispose();
        _folder.Delete(recursive: true);
        return default;
    }

    [Theory]
    [InlineData("R2")]
    [InlineData("B2", "No conditional PUT")]
    [InlineData("GCS", "No conditional PUT", "No UploadPartCopy", "No DeleteObjects")]
    [InlineData("MD5", "No DeleteObjects")]
    public async Task Every_operation_works_within_a_provider_s_limits_and_leaves_nothing(string provider, params string[] notes)
    {
        await using var proxy = await new ProviderLimits(provider, Endpoint).OpenAsync();
        var output = await Preflights.ExpectAsync("storage", At(proxy), 0, notes);
        Assert.Equal(notes.Length, output.Split("  note ").Length - 1);
        Assert.Empty(await Direct.ListAsync("", Ct).ToListAsync(Ct));
        Assert.Empty(await Direct.ListUploadsAsync("", Ct));
    }

    [Fact]
    public async Task The_limits_of_R2_refuse_unequal_parts()
    {
        await using var proxy = await new ProviderLimits("R2", Endpoint).OpenAsync();
        using var s3 = new S3Settings(At(proxy)).Open();
        ObjectStore objects = new(s3, new(_bucket));
        var id = await objects.BeginUploadAsync("k", Ct);
        UploadedPart[] parts = [await objects.PutPartAsync("k", id, 1, [1], 1, Ct), await objects.PutPartAsync("k", id, 2, [1, 2], 2, Ct)];
        var refusal = await Assert.ThrowsAnyAsync<AmazonS3Exception>(() => objects.CompleteUploadAsync("k", id, parts, Ct));
        Assert.Equal("InvalidPart", refusal.ErrorCode);
        await objects.AbortUploadAsync("k", id, Ct);
    }

    [Theory]
    [InlineData(10)] // a refused PUT, and a plain one
    [InlineData((16 << 20) + 1)] // two parts
    public async Task Without_conditional_writes_an_output_keeps_its_type_and_is_not_overwritten(int bytes)
    {
        await using var proxy = await new ProviderLimits("B2", Endpoint).OpenAsync();
        var puts = 0;
        proxy.Before = request => Task.FromResult(puts += request.Method == "PUT" ? 1 : 0);
        using var s3 = new S3Settings(At(proxy)).Open();
        ObjectStore objects = new(s3, new(_bucket));
        var path = Path.Combine(_folder.FullName, "output");
        foreach (var length in (int[])[bytes, bytes + 1])
        {
            await File.WriteAllBytesAsync(path, new byte[length], Ct);
            await objects.PutFileAsync("k", path, "video/mp4", Ct);
        }

        var stored = await _s3.GetObjectMetadataAsync(_bucket, "k", Ct);
        Assert.Equal((bytes, "video/mp4", 2), (stored.ContentLength, stored.Headers.ContentType, puts));
    }

    [Fact]
    public async Task An_object_above_156_GiB_gets_larger_parts()
    {
        using MemoryStream beginning = new(new byte[17 << 20]);
        await Direct.PutStreamAsync("k", beginning, 200L << 30, Ct);
        Assert.EndsWith("-1\"", (await _s3.GetObjectMetadataAsync(_bucket, "k", Ct)).ETag, StringComparison.Ordinal);
        Assert.Equal(525 << 20, ObjectStore.PartBytesOf(5L << 40, 16 << 20));
    }

    [Fact]
    public async Task A_search_for_unfinished_uploads_that_finds_none_is_one_request()
    {
        await using var proxy = await S3Proxy.OpenAsync(Endpoint);
        using var s3 = new S3Settings(At(proxy)).Open();
        ObjectStore objects = new(s3, new(_bucket));
        var id = await objects.BeginUploadAsync("a/k", Ct);
        Assert.Equal("a/k", Assert.Single(await objects.ListUploadsAsync("a/", Ct)).Key);
        var listsByPrefix = (await _s3.ListMultipartUploadsAsync(_bucket, "a/", Ct)).MultipartUploads is [_];
        ConcurrentQueue<string> prefixes = [];
        proxy.Before = request =>
        {
            prefixes.Enqueue(request.Query["prefix"].ToString());
            return Task.CompletedTask;
        };
        Assert.Empty(await objects.ListUploadsAsync("b/", Ct));
        Assert.Equal([listsByPrefix ? "b/" : ""], prefixes);
        await objects.AbortUploadAsync("a/k", id, Ct);
    }

    [Fact]
    public async Task A_bucket_that_another_account_has_taken_is_a_failure()
    {
        await using var proxy = await S3Proxy.OpenAsync(Endpoint);
        Queue<(int, string)> responses = new([(404, "NoSuchBucket"), (409, "BucketAlreadyExists"), (403, "AccessDenied")]);
        proxy.Responds = async context =>
            responses.Dequeue() is var (status, code) && await ProviderLimits.RefuseAsync(context, status, code);
        await Preflights.ExpectAsync("storage", At(proxy), 1, "FAILED   find or create", "name yours with Bucket");
        Assert.Empty(responses);
    }

    [Fact]
    public async Task A_missing_right_and_a_wrong_key_are_named()
    {
        await using var proxy = await S3Proxy.OpenAsync(Endpoint);
        proxy.Refuses = request => request.Method is "PUT" or "POST";
        await Preflights.ExpectAsync("storage", At(proxy), 1, "s3:PutObject", "s3:DeleteObject", "Failed: 2.");
        await Preflights.ExpectAsync("storage", $"{At(proxy)};SecretKey=wrong", 1, "Correct AccessKey");
        await Preflights.ExpectAsync("storage", $"{At(proxy)};Buckit=other", 1, "unknown key");
    }

    [Fact]
    public async Task Versions_and_a_rule_that_ends_uploads_early_are_warned_of()
    {
        await _s3.PutBucketVersioningAsync(
            new()
            {
                BucketName = _bucket,
                VersioningConfig = new S3BucketVersioningConfig { Status = VersionStatus.Enabled },
            },
            Ct
        );
        await using var proxy = await S3Proxy.OpenAsync(Endpoint);
        proxy.Responds = async context =>
        {
            if (context.Request.Query.ContainsKey("lifecycle")) // R2's default, which MinIO cannot store
            {
                await context.Response.Body.WriteAsync(
                    """
                    <LifecycleConfiguration><Rule><Status>Enabled</Status><AbortIncompleteMultipartUpload>
                    <DaysAfterInitiation>7</DaysAfterInitiation></AbortIncompleteMultipartUpload></Rule></LifecycleConfiguration>
                    """u8.ToArray()
                );
            }

            return context.Response.HasStarted;
        };
        var (exitCode, output) = await TestPlatform.RunAsync(
            [new("ConnectionStrings:storage", At(proxy)), new("Uploads:SessionHours", "169")],
            "preflight"
        );
        Assert.True(exitCode == 0, output);
        Assert.Contains("Deleted videos stay stored as versions", output, StringComparison.Ordinal);
        Assert.Contains("A rule aborts them after 7 days", output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_operation_is_no_outage() =>
        Assert.False(Outages.IsOutage(new AmazonS3Exception("") { StatusCode = HttpStatusCode.NotImplemented }));

    [Theory]
    [Trait("Category", "Stores")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_credential_chain_reads_the_environment_or_a_file(bool isFile)
    {
        var file = Path.Combine(_folder.FullName, "credentials");
        var (access, secret) = (Part("AccessKey"), Part("SecretKey"));
        await File.WriteAllTextAsync(file, isFile ? $"[default]\naws_access_key_id={access}\naws_secret_access_key={secret}\n" : "", Ct);
        string[] variables = isFile ? [] : [$"AWS_ACCESS_KEY_ID={access}", $"AWS_SECRET_ACCESS_KEY={secret}"];
        await using var preflight = PreflightWithChain(Endpoint, [$"AWS_SHARED_CREDENTIALS_FILE={file}", .. variables]);
        await preflight.ExitedAsync();
        Assert.True(preflight.ExitCode == 0, preflight.Output);
    }

    [Fact]
    [Trait("Category", "Stores")]
    public async Task The_credential_chain_assumes_the_role_of_a_service_account()
    {
        const string Assumed = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>assumed</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>
            <Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials><AssumedRoleUser><Arn>arn:aws:sts::000000000000:assumed-role/video/test</Arn></AssumedRoleUser>
            </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """;
        var token = Path.Combine(_folder.FullName, "token");
        await File.WriteAllTextAsync(token, "of-the-service-account", Ct);
        var signed = "";
        await using var server = LocalServer.Create();
        server.MapPost("/", () => Assumed);
        server.MapGet($"/{_bucket}", (HttpRequest request) =>
        {
            signed = $"{request.Headers.Authorization}";
            return Results.StatusCode(403);
        });
        await server.StartAsync(Ct);
        Uri address = new(server.Urls.Single());
        string[] variables =
        [
            $"AWS_WEB_IDENTITY_TOKEN_FILE={token}",
            "AWS_ROLE_ARN=arn:aws:iam::000000000000:role/video",
            "AWS_REGION=eu-west-1",
            $"AWS_ENDPOINT_URL_STS={address}",
            $"HTTPS_PROXY={address}", // no request leaves the machine, even if the SDK ignores that endpoint
        ];
        await using var preflight = PreflightWithChain(address, variables);
        await preflight.ExitedAsync();
        Assert.True(signed.Contains("Credential=assumed/", StringComparison.Ordinal), preflight.Output);
    }

    /// <summary>Nothing of the machine's own credentials is inherited, and no metadata service is asked.</summary>
    private ProductProcess PreflightWithChain(Uri endpoint, string[] variables)
    {
        string[] launcher =
        [
            "env",
            "-i",
            $"PATH={Environment.GetEnvironmentVariable("PATH")}",
            $"HOME={_folder.FullName}",
            "AWS_EC2_METADATA_DISABLED=true",
            .. variables,
            $"ConnectionStrings__storage=AccessKey=unused;SecretKey=unused;Endpoint={endpoint};Bucket={_bucket};Credentials=chain",
        ];
        return new(launcher, Repository.ProgramOf("VideoPlatform.Backup"), ["preflight"], []);
    }

    private string Part(string name) => (string)new DbConnectionStringBuilder { ConnectionString = servers.Storage }[name];

    private string At(S3Proxy proxy) => $"{servers.Storage};Endpoint={proxy.Address};Bucket={_bucket}";
}
