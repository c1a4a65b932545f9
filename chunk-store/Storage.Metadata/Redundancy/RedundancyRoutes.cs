using Storage.Metadata.Http;
using static Storage.Metadata.MetadataDocument;
using static Storage.Protocol.ChunkLimits;

namespace Storage.Metadata.Redundancy;

internal static class RedundancyRoutes
{
    private const double Megabyte = 1 << 20;
    private const double CodedFactor = (double)TotalShards / DataShards;
    private const double SavedShare = 1 - (CodedFactor / Replicas);

    private static readonly EfficiencyBody _efficiency = Efficiency();

    public static void MapRedundancy(this IEndpointRouteBuilder routes)
    {
        routes
            .MapGet("/redundancy/recommend/{videoId}", RecommendAsync)
            .Describe("recommendRedundancy", "Get the recommended redundancy of a video")
            .Returns<RecommendationBody>(200, "Replication for popular videos, erasure coding for others.")
            .WithExample(
                $$"""
                {"video_id":"{{VideoId}}","view_count":500,"recommended_mode":"erasure_coding","config":{"mode":"erasure_coding",
                 "data_shards":3,"parity_shards":2,"total_shards":5,"min_shards_for_recovery":3} }
                """
            );
        routes
            .MapPost("/redundancy/override/{videoId}", OverrideAsync)
            .RequireRole(StoreRole.Operator)
            .Describe("overrideRedundancy", "Override a video's redundancy")
            .Query<string>("mode", "`replication` or `erasure_coding`.", required: true)
            .Returns<OverrideBody>(200, "The chunks are converted later.")
            .WithExample(
                $$"""
                {"status":"ok","video_id":"{{VideoId}}","override_mode":"replication","message":"Manual override set to replication"}
                """
            )
            .Returns<DetailBody>(400, "`Invalid mode: ...`");
        routes
            .MapDelete("/redundancy/override/{videoId}", ClearAsync)
            .RequireRole(StoreRole.Operator)
            .Describe("clearRedundancy", "Remove the override")
            .Returns<OverrideBody>(200, "Popularity determines the redundancy again.")
            .WithExample($$"""{"status":"ok","video_id":"{{VideoId}}","message":"Manual override cleared"}""");
        routes
            .MapGet("/redundancy/efficiency", static () => PlainJson.Answer(_efficiency, RedundancyJson.Default.EfficiencyBody))
            .Describe("getEfficiency", "Compare the modes' storage costs")
            .Returns<EfficiencyBody>(200, "The costs of a chunk of 2 MB.")
            .WithExample(
                """
                {"efficiency":{"replication_overhead_factor":3.0,"erasure_coding_overhead_factor":1.67,"storage_savings_percent":44.4}}
                """
            );
        routes
            .MapGet("/redundancy/config", static () =>
                PlainJson.Answer(
                    new RedundancyConfigBody(PopularityThreshold, Replicas, DataShards, ParityShards, TotalShards),
                    RedundancyJson.Default.RedundancyConfigBody
                )
            )
            .Describe("getRedundancySettings", "Get the redundancy settings")
            .Returns<RedundancyConfigBody>(200, "Thresholds and numbers of copies and fragments.")
            .WithExample(
                """
                {"popularity_threshold":1000,"replication_factor":3,"erasure_data_shards":3,"erasure_parity_shards":2,
                 "erasure_total_shards":5}
                """
            );
        routes
            .MapGet("/storage/overhead", OverheadAsync)
            .Describe("getOverhead", "Get the used storage and the savings")
            .Returns<OverheadBody>(200, "In bytes. The savings are relative to three copies of everything.")
            .WithExample(
                """
                {"replication_chunks":2500,"erasure_coded_chunks":47500,"total_logical_bytes":104857600000,
                 "total_physical_bytes":186413875200,"storage_savings_percent":42.2,"replication_overhead_bytes":15728640000,
                 "erasure_overhead_bytes":170685235200}
                """
            );
    }

    private static async Task<IResult> RecommendAsync(string videoId, RedundancyStore redundancy, CancellationToken ct)
    {
        var popularity = Ids.NormalizeVideo(videoId) is { } id ? await redundancy.PopularityAsync(id, ct) : new(0, null);
        var mode = popularity.Recommended;
        return PlainJson.Answer(
            new RecommendationBody(videoId, popularity.Views, mode, Config(mode)),
            RedundancyJson.Default.RecommendationBody
        );
    }

    private static async Task<IResult> OverrideAsync(string videoId, string? mode, RedundancyStore redundancy, CancellationToken ct)
    {
        if (mode is null)
        {
            return new InvalidResult([ValidationIssue.Missing("query", "mode")]);
        }

        if (!RedundancyMode.IsValid(mode))
        {
            return new DetailResult(Status400BadRequest, $"Invalid mode: {mode}. Use 'replication' or 'erasure_coding'");
        }

        if (Ids.NormalizeVideo(videoId) is not { } id)
        {
            return new DetailResult(Status404NotFound, "Video not found");
        }

        await redundancy.SetOverrideAsync(id, mode, ct);
        return PlainJson.Answer(
            new OverrideBody("ok", videoId, mode, $"Manual override set to {mode}"),
            RedundancyJson.Default.OverrideBody
        );
    }

    private static async Task<IResult> ClearAsync(string videoId, RedundancyStore redundancy, CancellationToken ct)
    {
        if (Ids.NormalizeVideo(videoId) is { } id)
        {
            await redundancy.ClearOverrideAsync(id, ct);
        }

        return PlainJson.Answer(new OverrideBody("ok", videoId, null, "Manual override cleared"), RedundancyJson.Default.OverrideBody);
    }

    private static async Task<IResult> OverheadAsync(RedundancyStore redundancy, CancellationToken ct)
    {
        var stored = await redundancy.StoredAsync(ct);
        var (replicated, coded) = (stored.ReplicatedBytes * Replicas, stored.CodedBytes * TotalShards / DataShards);
        var (logical, physical) = (stored.ReplicatedBytes + stored.CodedBytes, replicated + coded);
        var saved = logical == 0 ? 0 : 1 - ((double)physical / (logical * Replicas));
        return PlainJson.Answer(
            new OverheadBody(
                stored.ReplicatedChunks,
                stored.CodedChunks,
                logical,
                physical,
                Math.Round(100 * saved, 1),
                replicated - stored.ReplicatedBytes,
                coded - stored.CodedBytes
            ),
            RedundancyJson.Default.OverheadBody
        );
    }

    private static ModeConfig Config(string mode) =>
        mode == RedundancyMode.Replication
            ? new(mode, $"{Replicas} full copies") { Copies = Replicas }
            : new(mode, $"{TotalShards} fragments, any {DataShards} of which restore the chunk")
            {
                DataShards = DataShards,
                ParityShards = ParityShards,
                TotalShards = TotalShards,
                MinShardsForRecovery = DataShards,
            };

    private static EfficiencyBody Efficiency()
    {
        var (replicated, coded) = (ChunkBytes * Replicas / Megabyte, ChunkBytes * CodedFactor / Megabyte);
        var percent = Math.Round(100 * SavedShare, 1);
        return new(
            new(Replicas, Math.Round(CodedFactor, 2), percent, $"Erasure coding needs {percent} % less storage than replication"),
            new(
                new(RedundancyMode.Replication, replicated, Replicas, Replicas - 1, "fast", "Videos with many views"),
                new(
                    RedundancyMode.ErasureCoding,
                    Math.Round(coded, 2),
                    TotalShards,
                    ParityShards,
                    "moderate: chunks are rebuilt from fragments",
                    "Videos with few views"
                ),
                new(Math.Round(replicated - coded, 2), percent)
            )
        );
    }
}
