using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Jobs;

public static class DeadLetterDocs
{
    private const string Entry = $$"""
        "id":"{{Example.Entry}}","job_id":"{{Example.Job}}","video_id":"{{Example.Video}}",
        "category":"media","reason":"The video stream cannot be decoded.","attempts":3,"failed_at":"2025-01-17T10:20:00Z"
        """;

    public static FeatureDoc Feature { get; } =
        new(
            "Dead letters",
            "Permanently failed jobs of the account's videos. Admins see all of them.",
            [
                new(
                    "GET",
                    "/api/v1/dlq",
                    "listDeadLetters",
                    "List the dead letters",
                    new(200, "A page of entries.", Json<DeadLettersBody>($$"""{"entries":[{{{Entry}}}],{{Example.Next}}}"""))
                )
                {
                    Parameters = Parameters.Paging,
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/dlq/{entryId}",
                    "getDeadLetter",
                    "Get a dead letter with the end of ffmpeg's error output",
                    new(
                        200,
                        "The entry.",
                        Json<DeadLetterBody>(
                            $$"""{{{Entry}},"stderr_tail":"Error while decoding stream #0:0: Invalid data found when processing input"}"""
                        )
                    )
                ),
                new(
                    "POST",
                    "/api/v1/dlq/{entryId}/retry",
                    "retryDeadLetter",
                    "Run the failed tasks again, with fresh attempts",
                    new(
                        200,
                        "The job is queued again, and the dead letter was removed.",
                        Json<MessageBody>("""{"message":"Job queued again"}""")
                    )
                ),
                new(
                    "DELETE",
                    "/api/v1/dlq/{entryId}",
                    "deleteDeadLetter",
                    "Delete a dead letter",
                    new(204, "Deleted. The job remains failed.")
                ),
            ]
        );
}
