using Storage.Metadata.Http;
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
        routes.MapGet("/redundancy/recommend/{videoId}", RecommendAsync);
        routes.MapPost("/redundancy/override/{videoId}", OverrideAsync).RequireRole(StoreRole.Operator);
        routes.MapDelete("/redundancy/override/{videoId}", ClearAsync).RequireRole(StoreRole.Operator);
        routes.MapGet("/redundancy/efficiency", static () => PlainJson.Answer(_efficiency, RedundancyJson.Default.EfficiencyBody));
        routes.MapGet("/redundancy/config", static () =>
            PlainJson.Answer(
                new RedundancyConfigBody(PopularityThreshold, Replicas, DataShards, ParityShards, TotalShards),
                RedundancyJson.Default.RedundancyConfigBody
            )
        );
        routes.MapGet("/storage/overhead", OverheadAsync);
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
