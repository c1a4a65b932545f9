using System.Text.Json.Nodes;
using Live.Api.Channels;
using Live.Api.Monitoring;
using Live.Api.Orchestration;
using Live.Api.Streams;
using Microsoft.OpenApi;

namespace Live.Api.OpenApi;

/// <summary>Adds what the types do not show: the specification's names, and the limits that the readers of requests enforce.</summary>
internal static class LiveSchemas
{
    public static IReadOnlyDictionary<string, string> Names { get; } =
        new Dictionary<string, string>
        {
            [nameof(AcceptedBody)] = "StreamAccepted",
            [nameof(UpdatedBody)] = "StreamUpdated",
            [nameof(StepBody)] = "WorkflowStep",
            [nameof(StreamBody)] = "Stream",
            [nameof(StreamsBody)] = "Streams",
            [nameof(LiveHealthBody)] = "Health",
            [nameof(MessageErrorBody)] = "Error",
        };

    public static void Refine(string name, OpenApiSchema schema)
    {
        var isRequest = name is nameof(CreateStreamWorkflow) or nameof(UpdateStreamStatus) or nameof(IngestEndpoint);
        schema.AdditionalPropertiesAllowed = !isRequest && name is not ("StreamAccepted" or "StreamUpdated");
        foreach (var (key, property) in schema.Properties!.Where(property => property.Value is OpenApiSchema))
        {
            var member = (OpenApiSchema)property;
            member.Enum = ValuesOf(name, key)?.Select(value => (JsonNode)value).ToList();
            member.Format = key is "startTime" or "since" or [.., 'A', 't'] ? "date-time" : member.Format;
            if (isRequest && key is "url" or "backupUrl")
            {
                (member.Format, member.MaxLength) = ("uri", IngestUrls.MaxUrl);
            }
            else if (isRequest && member.AdditionalProperties is OpenApiSchema value)
            {
                (member.MaxProperties, value.MaxLength) = (StreamMetadata.MaxEntries, StreamMetadata.MaxValue);
            }
        }
    }

    private static IReadOnlyList<string>? ValuesOf(string schema, string member) =>
        (schema, member) switch
        {
            ("Health", "status") => ["ok", "down"],
            (nameof(DependencyState), "state") => ["ok", "degraded", "down"],
            (nameof(RestreamTarget), "status") => ["idle", "connecting", "live", "retrying", "disabled"],
            (_, "status") => StreamUpdateReader.Statuses,
            (_, "visibility") => ChannelFields.Visibilities,
            (_, "latency") => ChannelFields.Latencies,
            (_, "protocol") => IngestUrls.Protocols,
            _ => null,
        };
}
