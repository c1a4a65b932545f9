using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using VideoPlatform.Media.Encoders;

namespace Processing.Worker.Tasks;

/// <summary>A task's committed result. The lease token is part of its files' keys.</summary>
public sealed record TaskOutput<T>(long LeaseToken, T Result)
{
    /// <summary>The tokens of files that other runs have stored, by name.</summary>
    public IReadOnlyDictionary<string, long>? OtherLeases { get; init; }

    public long LeaseOf(MediaFile file) => OtherLeases?.GetValueOrDefault(file.Name, LeaseToken) ?? LeaseToken;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(TaskOutput<MediaPlan>))]
[JsonSerializable(typeof(TaskOutput<ChunkResult>))]
[JsonSerializable(typeof(TaskOutput<AudioResult>))]
[JsonSerializable(typeof(SourceInfo))]
[JsonSerializable(typeof(EmbeddedSubtitles))]
internal sealed partial class TaskJson : JsonSerializerContext;

/// <summary>The tracks that a job's chunk and audio tasks encoded, or that its plan copied.</summary>
public sealed record EncodedTracks(IReadOnlyList<TaskOutput<ChunkResult>> Chunks, TaskOutput<AudioResult>? Audio)
{
    public long Bytes => Chunks.SelectMany(chunk => chunk.Result.Files).Concat(Audio?.Result.Files ?? []).Sum(file => file.Bytes);
}

/// <summary>A job's chunks have different codec parameters, as after an upgrade of the workers or their ffmpeg.</summary>
public sealed class ChunksDifferException(string reason) : MediaFailureException(new(FailureCategory.Media, reason));

/// <summary>Exchanges results and files between the tasks of a job.</summary>
public sealed class TaskFiles(TaskOutcomes outcomes, ObjectStore objects, WorkerOptions options)
{
    /// <summary>Uploads a task's files, several in parallel.</summary>
    public Task PutAsync(TaskContext context, IEnumerable<MediaFile> files) =>
        Parallel.ForEachAsync(
            files,
            new ParallelOptions { MaxDegreeOfParallelism = options.ParallelPuts, CancellationToken = context.Stop },
            async (file, ct) =>
            {
                var stored = context.Stored(file);
                await objects.PutFileAsync(stored.Key, file.PathIn(context.Scratch), stored.ContentType, ct);
            }
        );

    public async Task<TaskOutput<MediaPlan>> PlanAsync(ClaimedTask task, CancellationToken ct) =>
        (await ReadAsync(task, TaskKind.Plan, TaskJson.Default.TaskOutputMediaPlan, ct)).Single();

    /// <exception cref="ChunksDifferException">The chunks cannot be joined.</exception>
    public async Task<EncodedTracks> TracksAsync(ClaimedTask task, TaskOutput<MediaPlan> plan, CancellationToken ct)
    {
        if (plan.Result.Copied is { } copied)
        {
            return new([new(plan.LeaseToken, copied.Video)], copied.Audio is { } audio ? new(plan.LeaseToken, audio) : null);
        }

        var chunks = (await ReadAsync(task, TaskKind.Chunk, TaskJson.Default.TaskOutputChunkResult, ct))
            .OrderBy(chunk => chunk.Result.Index)
            .ToList();
        return Conformance.SameInit([.. chunks.Select(chunk => chunk.Result)]) is { Passed: false } check
            ? throw new ChunksDifferException(check.Detail)
            : new(chunks, Join(await ReadAsync(task, TaskKind.Audio, TaskJson.Default.TaskOutputAudioResult, ct)));
    }

    private static TaskOutput<AudioResult>? Join(IReadOnlyList<TaskOutput<AudioResult>> parts) =>
        parts.Count < 2
            ? parts.SingleOrDefault()
            : new(parts[0].LeaseToken, AudioResult.Join([.. parts.Select(part => part.Result)]))
            {
                OtherLeases = parts
                    .SelectMany(part => part.Result.Files, (part, file) => (file.Name, part.LeaseToken))
                    .DistinctBy(entry => entry.Name)
                    .ToDictionary(),
            };

    /// <summary>
    /// Downloads tracks into <paramref name="folder"/>, under the file names of <see cref="MuxArguments"/>. An initialization segment
    /// followed by its segments is one fragmented file with exact times.
    /// </summary>
    /// <exception cref="MediaFailureException">A file is missing from the store.</exception>
    public async Task DownloadAsync(TaskContext context, MediaPlan plan, EncodedTracks tracks, string folder)
    {
        if (plan.Video is not null)
        {
            await DownloadAsync(
                context,
                Path.Combine(folder, MuxArguments.VideoInput),
                tracks.Chunks.SelectMany(
                    (chunk, i) => chunk.Result.Renditions[0].Files.Skip(i == 0 ? 0 : 1).Select(file => (file, chunk.LeaseOf(file)))
                )
            );
        }

        for (var track = 0; track < plan.Audio.Count; track++)
        {
            var audio = tracks.Audio!;
            var files = AudioArguments.IsSegmented(plan) ? audio.Result.Tracks[track].Files : [audio.Result.Whole[track]];
            await DownloadAsync(
                context,
                Path.Combine(folder, MuxArguments.AudioInput(plan, track)),
                files.Select(file => (file, audio.LeaseOf(file)))
            );
        }
    }

    private async Task DownloadAsync(TaskContext context, string path, IEnumerable<(MediaFile File, long LeaseToken)> parts)
    {
        await using FileStream target = new(path, FileMode.CreateNew, FileAccess.Write, FileShare.Read, 0, FileOptions.Asynchronous);
        foreach (var (file, leaseToken) in parts)
        {
            if (!await objects.CopyToAsync(context.Stored(file, leaseToken).Key, target, context.Stop))
            {
                throw new MediaFailureException(new(FailureCategory.Storage, "A finished chunk is missing from the store.", ""));
            }
        }
    }

    private async Task<IReadOnlyList<T>> ReadAsync<T>(ClaimedTask task, TaskKind kind, JsonTypeInfo<T> type, CancellationToken ct) =>
        [.. (await outcomes.OutputsAsync(task.JobId, kind, ct)).Select(json => JsonSerializer.Deserialize(json, type)!)];
}
