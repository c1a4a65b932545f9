using System.Net;
using System.Security.Authentication;
using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.S3;
using VideoPlatform.ServiceDefaults;
using static VideoPlatform.Backup.Preflight.PreflightReport;

namespace VideoPlatform.Backup.Preflight;

/// <summary>Runs the platform's own S3 operations below <c>preflight/</c>, and deletes all that is there, also of a killed run.</summary>
internal sealed class BucketPreflight(IAmazonS3 s3, string bucket, PreflightReport report)
{
    private const string Folder = "preflight/";

    /// <summary>Two of these make one part that the store copies, one that is sent, and a short last one.</summary>
    private readonly byte[] _content = RandomNumberGenerator.GetBytes((8 << 20) + 1);
    private readonly ObjectStore _objects = new(s3, new(bucket));
    private readonly string _key = $"{Folder}{Guid.NewGuid():N}";

    public static async Task RunAsync(string connectionString, double sessionHours, PreflightReport report)
    {
        S3Settings settings = null!;
        AmazonS3Client client = null!;
        Task ReadAsync(CancellationToken _)
        {
            settings = new(connectionString);
            Expect(!settings.HasUnknownKey, "It has an unknown key.");
            client = settings.Open();
            return Task.CompletedTask;
        }

        if (await report.RequireAsync("read the connection string", $"Its keys are {string.Join(", ", S3Settings.Keys)}.", ReadAsync))
        {
            using (client)
            {
                await new BucketPreflight(client, settings.Bucket, report).CheckAsync(settings.Region, sessionHours);
            }
        }
    }

    private async Task CheckAsync(string region, double sessionHours)
    {
        if (!await RequireAsync($"find or create the bucket {bucket} in {region}", "s3:ListBucket", _objects.EnsureBucketAsync))
        {
            return;
        }

        if (
            await RequireAsync("write an object", "s3:PutObject", WriteAsync)
            && await RequireAsync("list it, and read a range", "s3:GetObject", ReadAsync)
        )
        {
            await RequireAsync("upload and copy parts", "s3:PutObject and s3:ListMultipartUploadParts", ConcatenateAsync);
            await RequireAsync("find and abort an upload", "s3:ListBucketMultipartUploads and s3:AbortMultipartUpload", AbortAsync);
        }

        await RequireAsync("delete objects", "s3:DeleteObject", DeleteAsync);
        report.Note(!_objects.PutsConditionally, "No conditional PUT: each output costs one more request.");
        report.Note(!_objects.CopiesParts, "No UploadPartCopy: parallel tus uploads are joined through Upload.Api.");
        report.Note(!_objects.DeletesInBatches, "No DeleteObjects: each deleted object costs a request.");
        await new BucketRulesPreflight(s3, bucket, report).RunAsync(sessionHours);
    }

    private Task<bool> RequireAsync(string what, string rights, Func<CancellationToken, Task> check) =>
        report.RequireAsync(what, cause => Advise(cause, rights), check);

    private string Advise(Exception cause, string rights) =>
        cause switch
        {
            AmazonS3Exception
            {
                ErrorCode: "InvalidAccessKeyId" or "SignatureDoesNotMatch" or "ExpiredToken" or "InvalidToken" or "InvalidTokenId"
            } => "Correct AccessKey, SecretKey and SessionToken.",
            AmazonS3Exception { ErrorCode: "AuthorizationHeaderMalformed" or "PermanentRedirect" or "InvalidRegion" } =>
                "Set Region and Endpoint to those of the bucket.",
            AmazonS3Exception { ErrorCode: "RequestTimeTooSkewed" } => "Correct this machine's clock.",
            AmazonS3Exception { StatusCode: HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized } =>
                $"Create the bucket {bucket}, or name yours with Bucket. Allow the key {rights} on it.",
            AmazonS3Exception => "Check Bucket and Addressing, and that Endpoint does not contain the bucket's name.",
            AmazonClientException => "Give the SDK's chain credentials, or use AccessKey and SecretKey.",
            AuthenticationException => "Use the host name of the server's certificate. Add a private authority with SSL_CERT_DIR.",
            CommandException => "The platform needs a strongly consistent store. Connect to it without a cache in between.",
            _ => "Check Endpoint, Addressing and the firewall. On a slow link, raise TimeoutSeconds.",
        };

    private async Task WriteAsync(CancellationToken ct)
    {
        var path = Path.GetTempFileName();
        try
        {
            await File.WriteAllBytesAsync(path, _content, ct);
            await _objects.PutFileAsync(_key, path, "video/mp4", ct);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private async Task ReadAsync(CancellationToken ct)
    {
        Expect(await _objects.SizeAsync(_key, ct) == _content.Length, "The new object is missing, or has another size.");
        Expect(await _objects.ListAsync(Folder, ct).AnyAsync(entry => entry.Key == _key, ct), "The new object is not listed.");
        await CompareAsync(_key, _content.Length - 1000, _content[^1000..], ct);
    }

    private async Task ConcatenateAsync(CancellationToken ct)
    {
        var key = $"{_key}-joined";
        var id = await _objects.BeginUploadAsync(key, ct);
        await _objects.ConcatenateAsync(key, id, [new(_key, _content.Length), new(_key, _content.Length)], ct);
        await _objects.CompleteUploadAsync(key, id, await _objects.ListPartsAsync(key, id, ct) ?? [], ct);
        await CompareAsync(key, 0, [.. _content, .. _content], ct);
    }

    private async Task AbortAsync(CancellationToken ct)
    {
        var begun = $"{_key}-unfinished";
        await _objects.PutPartAsync(begun, await _objects.BeginUploadAsync(begun, ct), 1, _content, 1, ct);
        var uploads = await _objects.ListUploadsAsync(Folder, ct);
        Expect(uploads.Any(upload => upload.Key == begun), "The unfinished upload is not listed.");
        foreach (var (key, id) in uploads)
        {
            await _objects.AbortUploadAsync(key, id, ct);
        }

        Expect(await _objects.ListUploadsAsync(Folder, ct) is [], "An aborted upload is still listed.");
    }

    private async Task DeleteAsync(CancellationToken ct)
    {
        var keys = await _objects.ListAsync(Folder, ct).Select(entry => entry.Key).ToListAsync(ct);
        await _objects.DeleteAsync([.. keys, $"{_key}-missing"], ct);
        Expect(!await _objects.ListAsync(Folder, ct).AnyAsync(ct), "A deleted object is still listed.");
    }

    private async Task CompareAsync(string key, long from, byte[] expected, CancellationToken ct)
    {
        await using var stored = await _objects.OpenReadAsync(key, from, ct) ?? Stream.Null;
        var digest = await SHA256.HashDataAsync(stored, ct);
        Expect(digest.SequenceEqual(SHA256.HashData(expected)), "The store returns other bytes than were written.");
    }
}
