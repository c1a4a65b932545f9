using System.Security.Cryptography;

namespace VideoPlatform.Management.Videos;

/// <summary>Answers with a video and its strong ETag, the hash of the body. Evaluates the conditions of a GET.</summary>
internal sealed class TaggedVideo(byte[] body) : IResult
{
    private const int TagBytes = 16;

    public string ETag { get; } = $"\"{Convert.ToHexStringLower(SHA256.HashData(body).AsSpan(0, TagBytes))}\"";

    public static TaggedVideo Of(VideoDetails video, HttpRequest request, string? role = null) =>
        new(JsonSerializer.SerializeToUtf8Bytes(VideoBody.Of(video, request) with { Role = role }, VideoJson.Default.VideoBody.Plain()));

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var (request, response) = (httpContext.Request, httpContext.Response);
        var status = HttpMethods.IsGet(request.Method) ? Preconditions.Evaluate(request.Headers, ETag) : Status200OK;
        if (status == Status412PreconditionFailed)
        {
            return Problems.PreconditionFailed.ToResult().ExecuteAsync(httpContext);
        }

        response.Headers.ETag = ETag;
        if (status == Status304NotModified)
        {
            response.StatusCode = status;
            return Task.CompletedTask;
        }

        return TypedResults.Bytes(body, "application/json; charset=utf-8").ExecuteAsync(httpContext);
    }
}
