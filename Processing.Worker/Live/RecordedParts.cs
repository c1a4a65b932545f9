using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Live;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>Downloads a recording's pieces as transport streams: one for each connection, and another after each gap in it.</summary>
internal sealed class RecordedParts(
    LiveRecordings recordings,
    ObjectStore objects,
    FfmpegRunner ffmpeg,
    ScratchSpace scratch,
    TimeProvider time
)
{
    /// <summary>Name prefix of a worker's pieces in which all sound is filled-in silence.</summary>
    public const string Mute = "mute";

    /// <summary>A worker stores a piece with each live segment.</summary>
    private const double PulledPieceSeconds = 2;

    public async Task<List<RecordedPart>> DownloadAsync(ClaimedSession session, string folder, RecordingLosses losses, CancellationToken ct)
    {
        var pieces = (await recordings.PiecesAsync(session.StreamId, ct)).ToLookup(piece => piece.Generation);
        var pushes = await recordings.ReceivedAsync(session.StreamId, ct);
        scratch.Admit(pieces.Sum(generation => generation.Sum(piece => piece.Bytes)));
        // A part that ffprobe fails on each time must not cost the others.
        InputProbe probe = new(ffmpeg, time) { ThrowsIfUnsure = session.Attempt < LiveRecordings.Attempts };
        List<RecordedPart> parts = [];
        RecordedPiece? pulled = null;
        foreach (var generation in pieces.Select(each => each.Key).Union(pushes.Keys).Order())
        {
            var end = 0L;
            foreach (var (index, run) in RunsOf(pieces[generation]).Index())
            {
                var prefix = Path.Combine(folder, $"generation-{generation}-{index}");
                if ((run[0].Range, run[^1].Range) is not ({ } first, { } last))
                {
                    if (pulled is not null && LeaseOf(pulled) != LeaseOf(run[0]))
                    {
                        losses.Add((run[0].StoredAt - pulled.StoredAt).TotalSeconds - PulledPieceSeconds, RecordingLosses.OtherWorker);
                    }

                    pulled = run[^1];
                    losses.Position += (pulled.StoredAt - run[0].StoredAt).TotalSeconds + PulledPieceSeconds;
                    parts.Add(await ConcatAsync(run, $"{prefix}.ts", ct));
                    continue;
                }

                losses.Add((first.Start - end) / 1000.0, RecordingLosses.NotKept);
                parts.AddRange(await RemuxAsync(run, (last.End - first.Start) / 1000.0, prefix, probe, losses, ct));
                end = last.End;
            }

            var (received, isCutOff) = pushes.GetValueOrDefault(generation);
            losses.Add((received - end) / 1000.0, isCutOff ? RecordingLosses.CutOff : RecordingLosses.NotKept);
        }

        return parts;

        string LeaseOf(RecordedPiece piece) => piece.Key[ObjectKeys.Stream(session.StreamId).Length..].Split('/')[0];
    }

    /// <summary>Splits a generation where a piece does not continue the one before it.</summary>
    private static List<List<RecordedPiece>> RunsOf(IEnumerable<RecordedPiece> pieces)
    {
        List<List<RecordedPiece>> runs = [];
        foreach (var piece in pieces)
        {
            if (runs is not [.., [.., var last]] || last.Range?.End != piece.Range?.Start || FolderOf(last) != FolderOf(piece))
            {
                runs.Add([]);
            }

            runs[^1].Add(piece);
        }

        return runs;

        static string? FolderOf(RecordedPiece piece) => Path.GetDirectoryName(piece.Key);
    }

    private async Task<RecordedPart> ConcatAsync(List<RecordedPiece> run, string path, CancellationToken ct)
    {
        await using FileStream file = new(path, FileMode.Create, FileAccess.Write);
        foreach (var piece in run)
        {
            await CopyAsync(piece, file, ct);
        }

        return new(path, run.TrueForAll(piece => piece.Key.Contains($"/{Mute}-")));
    }

    /// <summary>An ingest spools whatever it gets, so this leaves out what a worker would have refused.</summary>
    private async Task<List<RecordedPart>> RemuxAsync(
        List<RecordedPiece> run,
        double seconds,
        string prefix,
        InputProbe probe,
        RecordingLosses losses,
        CancellationToken ct
    )
    {
        using PushRemuxer remuxer = new(prefix);
        using MemoryStream tags = new();
        foreach (var piece in run)
        {
            scratch.Admit(piece.Bytes);
            tags.SetLength(0);
            await CopyAsync(piece, tags, ct);
            remuxer.Add(tags.GetBuffer().AsSpan(0, (int)tags.Length));
        }

        List<RecordedPart> usable = [];
        var parts = remuxer.Complete();
        var (refusal, refusedAt) = remuxer.Refusal ?? (RecordingLosses.NoKeyFrame, parts.Count == 0 ? 0 : -1);
        var refusedSeconds = seconds - parts.Sum(part => part.SkippedSeconds + part.Seconds);
        foreach (var (index, part) in parts.Index())
        {
            losses.Add(index == refusedAt ? refusedSeconds : 0, refusal);
            losses.Add(part.SkippedSeconds, RecordingLosses.NoKeyFrame);
            if (await RefusalOfAsync(part, probe, ct) is { } reason)
            {
                losses.Add(part.Seconds, reason);
                continue;
            }

            usable.Add(part);
            losses.Position += part.Seconds;
        }

        losses.Add(parts.Count == refusedAt ? refusedSeconds : 0, refusal);
        return usable;
    }

    private async Task<string?> RefusalOfAsync(RecordedPart part, InputProbe probe, CancellationToken ct)
    {
        await using var file = File.OpenRead(part.Path);
        var beginning = new byte[Math.Min(file.Length, InputProbe.MaxBytes)];
        await file.ReadExactlyAsync(beginning, ct);
        EncoderQueue input = new(time);
        input.Add(beginning);
        input.Complete();
        try
        {
            LivePlan.Of(await probe.ProbeAsync(input, Path.GetDirectoryName(part.Path)!, ct));
            return null;
        }
        catch (InputRefusedException refused)
        {
            return refused.Message;
        }
    }

    private async Task CopyAsync(RecordedPiece piece, Stream target, CancellationToken ct)
    {
        if (!await objects.CopyToAsync(piece.Key, target, ct))
        {
            throw new InvalidDataException("A piece of the recording is missing from the store.");
        }
    }
}
