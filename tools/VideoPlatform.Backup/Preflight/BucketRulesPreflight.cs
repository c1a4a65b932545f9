using System.Net;
using Amazon.S3;
using Amazon.S3.Model;
using static VideoPlatform.Backup.Preflight.PreflightReport;

namespace VideoPlatform.Backup.Preflight;

/// <summary>Reads the bucket's versioning and lifecycle rules. The platform's key need not be allowed to, so these only warn.</summary>
internal sealed class BucketRulesPreflight(IAmazonS3 s3, string bucket, PreflightReport report)
{
    /// <summary>After this time MinIO removes an upload by default, which no rule shows.</summary>
    private const int ShortestDefaultHours = 24;

    public async Task RunAsync(double sessionHours)
    {
        await report.RecommendAsync(
            "free the space of deleted objects",
            "If the bucket keeps versions, as on B2, add a lifecycle rule that deletes noncurrent ones.",
            async ct =>
            {
                var isVersioned = (await s3.GetBucketVersioningAsync(bucket, ct)).VersioningConfig?.Status == VersionStatus.Enabled;
                Expect(
                    !isVersioned || (await RulesAsync(ct)).Exists(rule => rule.NoncurrentVersionExpiration is not null),
                    "Deleted videos stay stored as versions."
                );
            }
        );
        if (sessionHours > ShortestDefaultHours)
        {
            await report.RecommendAsync(
                $"keep unfinished uploads for {sessionHours} hours",
                "Lower Uploads:SessionHours, or raise the store's limit: its lifecycle rule, or MINIO_API_STALE_UPLOADS_EXPIRY.",
                async ct =>
                {
                    var days = (await RulesAsync(ct)).Min(rule => rule.AbortIncompleteMultipartUpload?.DaysAfterInitiation);
                    Expect(days is not null, "No rule states the limit. By default it is 1 day on MinIO, and 7 on R2.");
                    Expect(days * 24 >= sessionHours, $"A rule aborts them after {days} days.");
                }
            );
        }
    }

    private async Task<List<LifecycleRule>> RulesAsync(CancellationToken ct)
    {
        try
        {
            var rules = (await s3.GetLifecycleConfigurationAsync(bucket, ct)).Configuration?.Rules ?? [];
            return rules.FindAll(rule => rule.Status == LifecycleRuleStatus.Enabled);
        }
        catch (AmazonS3Exception exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            return [];
        }
    }
}
