namespace Upload.Api.Uploads.Forms;

/// <summary>An API that uploads a file in a form.</summary>
/// <param name="Scope">Names the address in the scope of an Idempotency-Key.</param>
/// <param name="Field">The name of the file's field, which tells the APIs at one address apart.</param>
/// <param name="NoFile">The problem if the form has no file.</param>
/// <param name="StorageFailure">The problem if the file could not be stored.</param>
internal sealed record FormApi(string Scope, string Field, Problem NoFile, Problem StorageFailure)
{
    /// <summary>The External API contract. A file that could not be stored gets 500, as the contract requires.</summary>
    public static readonly FormApi External = new("POST /upload", "file", Problems.NoFile, Problems.StorageFailure);

    /// <summary>The V-Stack API, with a title in the form. The video is also stored on the chunk store's nodes.</summary>
    public static readonly FormApi VStack = new("POST /upload", "video", Problems.NoVideo, Problems.StorageFailure);

    /// <summary>The Transcoding API. A file that is clearly not a video is refused; otherwise the plan task does that.</summary>
    public static readonly FormApi Transcoding = new("POST /api/v1/videos/upload", "video", Problems.NoVideo, Problems.Unavailable);
}
