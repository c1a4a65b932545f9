using System.Buffers;
using Lifecycle.Store.Objects;
using Microsoft.AspNetCore.Mvc;

namespace Live.Api.Ingest;

/// <summary>Receives an ingest's reports and pieces (ADR 66). The gateway does not publish these routes.</summary>
internal static class PushRoutes
{
    /// <summary>A piece has about 4 MiB at most, unless it ends with the largest message that RTMP allows.</summary>
    private const int MaxPieceBytes = 21 << 20;

    public static IServiceCollection AddPushes(this IServiceCollection services) =>
        services
            .AddObjectStore()
            .AddSingleton<PushStore>()
            .AddPeriodicService<UnattendedBroadcasts>(
                "unattended broadcasts",
                UnattendedBroadcasts.Interval,
                (broadcasts, ct) => broadcasts.PassAsync(ct),
                isKept: broadcasts => broadcasts.HasWork
            );

    public static void MapPushes(this IEndpointRouteBuilder routes)
    {
        var push = routes
            .MapGroup("/ingest/pushes")
            .WithMetadata(new RouteAccess("the ingest"))
            .ExcludeFromDescription()
            .AddEndpointFilter(
                static (context, next) =>
                    TicketOf(context.HttpContext.Request) is not null ? next(context) : new(TypedResults.StatusCode(Status403Forbidden))
            );
        push.MapPost("/report", ReportAsync);
        push.MapPost("/pieces", StoreAsync).WithMetadata(new RequestSizeLimitAttribute(MaxPieceBytes));
    }

    private static PushTicket? TicketOf(HttpRequest request) => PushTicket.Parse($"{request.Headers[PushTicket.Header]}");

    private static async Task<IResult> ReportAsync(HttpRequest request, PushStore pushes, CancellationToken ct) =>
        await request.ReadFromJsonAsync(PushJson.Default.PushReport, ct) is { } report
            ? PlainJson.Answer(
                await pushes.ReportAsync(TicketOf(request)!.Id, report, ct),
                PushJson.Default.PushVerdict,
                "application/json"
            )
            : TypedResults.StatusCode(Status400BadRequest);

    /// <summary>Responds with 204 only when the piece is durable, because the ingest then deletes it.</summary>
    private static async Task<IResult> StoreAsync(
        int? index,
        long? start,
        long? end,
        HttpRequest request,
        PushStore pushes,
        CancellationToken ct
    )
    {
        if (index is not >= 0 || start is not >= 0 || !(end >= start) || request.ContentLength is not (> 0 and <= MaxPieceBytes))
        {
            return TypedResults.StatusCode(Status400BadRequest);
        }

        var length = (int)request.ContentLength.Value;
        var buffer = ArrayPool<byte>.Shared.Rent(length);
        await request.Body.ReadExactlyAsync(buffer.AsMemory(0, length), ct);
        using MemoryStream content = new(buffer, 0, length, writable: false);
        var outcome = await pushes.StoreAsync(TicketOf(request)!.Id, index.Value, new(start.Value, end.Value), content, ct);
        ArrayPool<byte>.Shared.Return(buffer); // not after a failure, when the store's client may still read it
        return TypedResults.StatusCode(
            outcome switch
            {
                PieceOutcome.Stored => Status204NoContent,
                PieceOutcome.TooFast => Status429TooManyRequests,
                _ => Status410Gone,
            }
        );
    }
}
