using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Jobs;

namespace VideoPlatform.Management.Jobs;

/// <summary>A valid request, with defaults applied.</summary>
public sealed record ValidTranscode(TranscodeConfig Config, int Priority, IReadOnlyCollection<Guid> DependsOn);

/// <summary>Validates a transcode request against the known formats and the workers' encoders.</summary>
internal static class TranscodeValidation
{
    private const int MaxDependencies = 100;

    /// <param name="request"><see langword="null"/> for an empty body, which means all defaults.</param>
    /// <param name="encoders">The workers' encoders. If empty, they are not known yet and every codec of the format is accepted.</param>
    /// <returns>The problem, or <see langword="null"/> if the request is valid.</returns>
    public static ProblemResult? Read(TranscodeRequest? request, IReadOnlyList<string> encoders, out ValidTranscode valid)
    {
        valid = null!;
        var format = request?.OutputFormat ?? TranscodeFormats.DefaultFormat;
        if (!TranscodeFormats.Codecs.TryGetValue(format, out var known))
        {
            return Invalid("output_format", TranscodeFormats.Codecs.Keys);
        }

        string[] supported = encoders.Count == 0 ? known : [.. known.Where(encoders.Contains)];
        var codec = request?.Codec ?? supported.FirstOrDefault();
        if (codec is null || !supported.Contains(codec))
        {
            return Problems.InvalidField.ToResult($"codec for {format} must be one of: {string.Join(", ", supported)}.");
        }

        if (request?.Resolution is { } resolution && !TranscodeFormats.Resolutions.ContainsKey(resolution))
        {
            return Invalid("resolution", TranscodeFormats.Resolutions.OrderByDescending(pair => pair.Value).Select(pair => pair.Key));
        }

        if (request?.Preset is { } preset && !TranscodeFormats.Presets.Contains(preset))
        {
            return Invalid("preset", TranscodeFormats.Presets);
        }

        var (least, most) = TranscodeFormats.Bitrates;
        if (request?.Bitrate is { } bitrate && (bitrate < least || bitrate > most))
        {
            return Problems.InvalidField.ToResult($"bitrate must be between {least} and {most} bit/s.");
        }

        var priority = request?.Priority ?? NewJob.DefaultPriority;
        if (priority is < 0 or > 10)
        {
            return Problems.InvalidField.ToResult("priority must be between 0 and 10; 10 runs first.");
        }

        if (!TryIds(request?.DependsOn ?? [], out var dependsOn))
        {
            return Problems.InvalidField.ToResult($"depends_on must be a list of at most {MaxDependencies} job ids.");
        }

        valid = new(new(request?.Resolution, format, codec, request?.Bitrate, request?.Preset), priority, dependsOn);
        return null;
    }

    private static bool TryIds(IReadOnlyList<string?> texts, out HashSet<Guid> ids)
    {
        ids = [];
        if (texts.Count > MaxDependencies)
        {
            return false;
        }

        foreach (var text in texts)
        {
            if (!Guid.TryParseExact(text, "D", out var id))
            {
                return false;
            }

            ids.Add(id);
        }

        return true;
    }

    private static ProblemResult Invalid(string field, IEnumerable<string> allowed) =>
        Problems.InvalidField.ToResult($"{field} must be one of: {string.Join(", ", allowed)}.");
}
