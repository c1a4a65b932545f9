using Microsoft.OpenApi;

namespace VideoPlatform.Management.OpenApi;

/// <summary>Writes the document's <c>webhooks</c>: the events that the platform sends.</summary>
internal static class EventWriter
{
    private static readonly ParameterDoc[] _headers =
    [
        Parameters.Header("X-Webhook-Event", "The event's name, as in the body.", required: true),
        Parameters.Header("X-Webhook-Signature", "sha256=HEX: HMAC-SHA256 of the body's bytes under the webhook's secret.", required: true),
        Parameters.Header(
            "webhook-id",
            "The delivery's id. It is the same in every attempt, so that receivers can detect duplicates.",
            required: true
        ),
        Parameters.Header("webhook-timestamp", "The attempt's time, in seconds since 1970.", required: true),
        Parameters.Header("webhook-signature", "v1,BASE64: HMAC-SHA256 of id.timestamp.body (Standard Webhooks).", required: true),
    ];

    public static async Task WriteAsync(
        OpenApiDocument document,
        IReadOnlyList<FeatureDoc> features,
        OperationWriter operations,
        CancellationToken ct
    )
    {
        document.Webhooks = new Dictionary<string, IOpenApiPathItem>();
        foreach (
            var (tag, sent) in features
                .SelectMany(feature => feature.Events.Select(each => (feature.Name, Event: each)))
                .OrderBy(pair => pair.Event.Name, StringComparer.Ordinal)
        )
        {
            OpenApiPathItem item = new();
            item.AddOperation(
                HttpMethod.Post,
                new()
                {
                    OperationId = $"on_{sent.Name.Replace('.', '_')}",
                    Summary = sent.Summary,
                    Tags = new HashSet<OpenApiTagReference> { new(tag, document) },
                    Security = [],
                    Parameters = [.. _headers.Select(OperationWriter.ParameterOf)],
                    RequestBody = new OpenApiRequestBody { Required = true, Content = await operations.ContentAsync(sent.Body, ct) },
                    Responses = new()
                    {
                        ["2XX"] = new OpenApiResponse
                        {
                            Description = "Received. After any other status, the delivery is retried with increasing delays.",
                        },
                        ["410"] = new OpenApiResponse { Description = "The receiver no longer exists. The webhook is disabled." },
                    },
                }
            );
            document.Webhooks[sent.Name] = item;
        }
    }
}
