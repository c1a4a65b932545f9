using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Monitoring;

public static class MonitoringDocs
{
    private static readonly OperationDoc _health = new(
        "GET",
        "/health",
        "getHealth",
        "Get the health of the platform and its components",
        new(200, "The platform is healthy.", Health("ok"))
    )
    {
        Access = Access.Open,
        Also = [new(503, "A required component is down, or no check has run yet.", Health("down"))],
    };

    public static FeatureDoc Feature { get; } =
        new(
            "Monitoring",
            "Metrics and health of the platform.",
            [
                new(
                    "GET",
                    "/api/v1/metrics",
                    "getMetrics",
                    "Get the metrics of the queue, the jobs and the workers",
                    new(
                        200,
                        "The metrics. Averages cover the last 24 h.",
                        Json<MetricsBody>(
                            """
                            {"queue_depth":45,"dlq_depth":3,"active_jobs":10,"total_jobs":1250,"completed_jobs":1180,
                             "failed_jobs":25,"cancelled_jobs":0,"average_wait_time_seconds":125.5,
                             "average_process_time_seconds":450.2,"worker_count":4,"healthy_workers":4,
                             "last_updated":"2025-01-17T10:45:00Z"}
                            """
                        )
                    )
                ),
                new(
                    "GET",
                    "/api/v1/workers/health",
                    "getWorkers",
                    "List the workers",
                    new(
                        200,
                        "The workers. `current_job` is null if the job is not the caller's.",
                        Json<WorkersBody>(
                            $$"""
                            {"workers":[{"worker_id":"worker-1","status":"healthy","last_heartbeat":"2025-01-17T10:44:50Z",
                              "current_job":"{{Example.Job}}","processed_jobs":125}]}
                            """
                        )
                    )
                ),
                new(
                    "GET",
                    "/api/v1/system/health",
                    "getSystemHealth",
                    "Get the active alerts",
                    new(
                        200,
                        "The status (healthy, warning or critical) and the alerts that cause it.",
                        Json<SystemHealthBody>(
                            """
                            {"status":"warning","alerts":[{"severity":"warning","code":"queue-depth",
                              "message":"145 jobs are queued.","value":145,"threshold":100}]}
                            """
                        )
                    )
                ),
                new(
                    "GET",
                    "/api/v1/queue/stats",
                    "getQueue",
                    "Get the depths of the job queue and the dead letter queue",
                    new(200, "The depths.", Json<QueueBody>("""{"queue_depth":45,"dlq_depth":3}"""))
                ),
                _health,
                _health.Head(),
                Document("/openapi.json", "getWholeDocument", "Get the OpenAPI document of the whole platform"),
                Document("/api/v1/openapi.json", "getDocument", "Get the OpenAPI document of this service"),
            ]
        );

    private static BodyDoc Health(string status) =>
        Json<HealthBody>(
            $$"""
            {"status":"{{status}}","services":[{"name":"videodb","state":"{{status}}","observedAt":"2025-01-17T10:45:00Z"},
              {"name":"processing-worker","state":"ok","observedAt":"2025-01-17T10:45:00Z"}]}
            """
        );

    private static OperationDoc Document(string path, string id, string summary) =>
        new("GET", path, id, summary, new(200, "OpenAPI 3.1.", Json<JsonElement>("""{"openapi":"3.1.1"}"""))) { Access = Access.Open };
}
