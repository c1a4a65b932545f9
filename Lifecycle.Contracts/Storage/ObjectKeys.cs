namespace Lifecycle.Contracts.Storage;

/// <summary>
/// Builds all object keys. All objects of a video share one prefix. An output's key contains the fencing token of the lease that wrote it,
/// because S3 cannot fence: a late PUT by a worker that lost its lease goes to a key that is never committed.
/// </summary>
public static class ObjectKeys
{
    public const string AllVideos = "videos/";

    /// <summary>The prefix of all objects of the video.</summary>
    public static string Video(Guid videoId) => $"{AllVideos}{videoId:D}/";

    /// <summary>The uploaded bytes, unchanged.</summary>
    public static string Source(Guid videoId) => $"{Video(videoId)}source";

    /// <summary>Where an upload writes. A replacement goes directly under the prefix of the video that it is for.</summary>
    public static string Upload(Guid id, Guid? replaces) => replaces is { } videoId ? $"{Source(videoId)}-{id:D}" : Source(id);

    /// <summary>The prefix of the posters that the owner chose.</summary>
    public static string Posters(Guid videoId) => $"{Video(videoId)}posters/";

    /// <summary>An uploaded audio description, unchanged.</summary>
    public static string AudioDescription(Guid videoId, Guid id) => $"{Source(videoId)}-described-{id:D}";

    /// <summary>The last bytes of an unfinished upload, too few for a part.</summary>
    /// <param name="lockToken">The fencing token of the upload's lock. What is written after the lock was lost is never read.</param>
    /// <param name="offset">The upload's length, including these bytes.</param>
    public static string Tail(Guid videoId, long lockToken, long offset) => $"{Video(videoId)}tail/{lockToken}-{offset}";

    /// <summary>The prefix of the second copies of an unfinished upload's parts.</summary>
    public static string PartCopies(Guid videoId) => $"{Video(videoId)}tail/parts/";

    public static string PartCopy(Guid videoId, int number) => $"{PartCopies(videoId)}{number}";

    /// <summary>Whether an object holds uploaded bytes.</summary>
    public static bool IsUploaded(Guid videoId, string key) =>
        key.StartsWith(Source(videoId), StringComparison.Ordinal) || key.StartsWith($"{Video(videoId)}tail/", StringComparison.Ordinal);

    /// <summary>The outputs of jobs that make no version of the video, such as transcodes.</summary>
    public static string JobOutputs(Guid videoId) => $"{Outputs(videoId)}v0/";

    /// <summary>What the job of one version wrote.</summary>
    public static string Version(Guid videoId, int version) => $"{Outputs(videoId)}v{version}/";

    /// <summary>All outputs of all versions.</summary>
    public static string Outputs(Guid videoId) => $"{Video(videoId)}out/";

    /// <summary>The prefix of all objects that one lease wrote.</summary>
    public static string Lease(Guid videoId, int version, long leaseToken) => $"{Version(videoId, version)}{leaseToken}/";

    /// <param name="name">A relative name of letters, digits and <c>- _ . /</c>. It cannot leave the lease's prefix.</param>
    /// <exception cref="ArgumentException">The name could leave the prefix.</exception>
    public static string Output(Guid videoId, int version, long leaseToken, string name) =>
        Lease(videoId, version, leaseToken) + Checked(name);

    public const string AllStreams = "live/";

    /// <summary>The prefix of all objects of a live stream. They are removed after the recording has become a video.</summary>
    public static string Stream(string streamId) => $"{AllStreams}{streamId}/";

    /// <summary>The key of an object written by the holder of a session's lease.</summary>
    /// <param name="name">As in <see cref="Output"/>.</param>
    /// <exception cref="ArgumentException">The name could leave the prefix.</exception>
    public static string StreamOutput(string streamId, long leaseToken, string name) => $"{Stream(streamId)}{leaseToken}/{Checked(name)}";

    /// <summary>A piece of a push, as FLV tags. A power cut can shorten a piece, so its length is part of the key.</summary>
    public static string PushPiece(string streamId, int push, int index, long bytes) =>
        $"{Stream(streamId)}push-{push}/{index:D6}-{bytes}.flv";

    private static string Checked(string name)
    {
        if (
            name.Length is 0 or > 200
            || name.StartsWith('/')
            || name.Contains("..")
            || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' or '/')
        )
        {
            throw new ArgumentException($"'{name}' is not a valid object name.", nameof(name));
        }

        return name;
    }
}
