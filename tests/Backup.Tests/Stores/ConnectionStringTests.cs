using System.Data.Common;
using VideoPlatform.ServiceDefaults;

namespace Backup.Tests.Stores;

/// <summary>None of these tests connects.</summary>
public sealed class ConnectionStringTests
{
    private const string Valid = "Endpoint=https://s3.invalid;AccessKey=a;SecretKey=hidden";

    [Theory]
    [InlineData("", "https://s3.invalid/videoplatform/k?", "/us-east-1/s3/")]
    [InlineData("; bucket = mine ;Region=auto;Addressing=Virtual\r\n", "https://mine.s3.invalid/k?", "/auto/s3/")]
    [InlineData(";;Endpoint=https://other.invalid;SessionToken=t=", "https://other.invalid/videoplatform/k?", "Security-Token=t=")]
    public async Task Requests_are_addressed_and_signed_as_it_says(string further, string address, string signed)
    {
        S3Settings settings = new($"{Valid};TimeoutSeconds=90{further}");
        using var s3 = settings.Open();
        var url = await s3.GetPreSignedURLAsync(
            new()
            {
                BucketName = settings.Bucket,
                Key = "k",
                Expires = TimeProvider.System.GetUtcNow().UtcDateTime.AddHours(1),
            }
        );
        Assert.StartsWith(address, url, StringComparison.Ordinal);
        Assert.Contains(signed, Uri.UnescapeDataString(url), StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromSeconds(90), s3.Config.Timeout);
    }

    [Theory]
    [InlineData("storage", "https://a:hidden@s3.invalid", "must have the form")]
    [InlineData("storage", $"{Valid};Endpoint=s3.invalid:9000", "begins with https://")]
    [InlineData("storage", $"{Valid};AccessKey=", "or Credentials=chain")]
    [InlineData("storage", $"{Valid};Addressing=dns", "path or virtual")]
    [InlineData("storage", $"{Valid};TimeoutSeconds=0", "from 1 to 3600")]
    [InlineData("postgres", "postgres://a:hidden@127.0.0.1:0/db?sslmode=require", "not a postgres:// address")]
    [InlineData("messaging", "amqp://a:hidden/x@127.0.0.1:0", "percent-encode")]
    public async Task A_wrong_one_is_explained_without_its_secret(string name, string text, string explanation) =>
        Assert.DoesNotContain("hidden", await Preflights.ExpectAsync(name, text, 1, explanation), StringComparison.Ordinal);

    [Fact]
    public void A_quoted_secret_never_changes_another_key()
    {
        var random = RunOrder.NewRandom();
        for (var i = 0; i < 500; i++)
        {
            var secret = string.Concat(random.GetItems<string>([";", "=", "'", "\"", " ", "/+", "Bucket=other"], 6));
            DbConnectionStringBuilder written = new()
            {
                ConnectionString = Valid,
                ["SecretKey"] = secret,
                ["Region"] = "last",
            };
            S3Settings read = new(written.ConnectionString);
            Assert.Equal(("videoplatform", "last", false), (read.Bucket, read.Region, read.HasUnknownKey));
        }
    }
}
