using VideoPlatform.Media;

namespace Upload.Api.Uploads.Tus;

/// <summary>What the answers to POST, HEAD and PATCH have in common.</summary>
internal static class TusAnswers
{
    /// <param name="room">Null unless the length was unknown when the request began.</param>
    public static void Describe(HttpResponse response, UploadSession session, UploadRoom? room)
    {
        var headers = response.Headers;
        if (session.IsOpen && !session.HasAllBytes)
        {
            headers[TusHeaders.UploadExpires] = (session.EndsAt ?? session.ExpiresAt).ToString("R");
        }

        if (session.Kind != UploadKind.Partial)
        {
            headers[TusHeaders.VideoId] = session.TargetId.ToString();
        }

        if (session.IsDeferred)
        {
            headers[TusHeaders.DeferLength] = "1";
        }
        else if (session.IsRecording)
        {
            headers[TusHeaders.UploadLength] = session.TotalBytes.ToString(); // the server can have decided it
        }

        if (room is not null || session.IsRecording)
        {
            var maxBytes = session.IsDeferred ? room?.MaxBytes ?? 0 : session.TotalBytes;
            headers[TusHeaders.Room] = Math.Max(0, maxBytes - session.Received).ToString();
            headers[TusHeaders.MaxDuration] = MediaSettings.DefaultMaxDurationSeconds.ToString();
        }
    }

    /// <summary>Returns the problem that an upload of known length gets for the same limit.</summary>
    public static ProblemResult Refusal(UploadRoom room, TimeProvider time) =>
        room.Bound switch
        {
            UploadBound.StorageQuota => Problems.StorageQuotaExceeded.ToResult(
                "The upload has used up the account's quota. Delete videos or unfinished uploads, or ask an admin for more."
            ),
            UploadBound.DailyQuota => Problems.QuotaExceeded.ToResult(
                $"The upload has used up the day's bytes. The quota resets at {room.ResetsAt!.Value.UtcDateTime:yyyy-MM-ddTHH:mm:ssZ}.",
                (int)Math.Max(1, Math.Ceiling((room.ResetsAt.Value - time.GetUtcNow()).TotalSeconds))
            ),
            UploadBound.Budget => Problems.InsufficientStorage.ToResult(),
            _ => Problems.TooLarge.ToResult(UploadOptions.SizeRule(room.MaxBytes)),
        };
}
