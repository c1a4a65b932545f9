using System.Runtime.CompilerServices;
using FFMpegCore;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>A part of a track's timeline.</summary>
/// <param name="MediaSeconds">Where it begins in the media, or negative for a pause.</param>
internal sealed record Edit(double Seconds, double MediaSeconds, double Rate)
{
    public bool IsPause => MediaSeconds < 0;

    public double MediaEnd => MediaSeconds + (Seconds * Rate);

    public bool HasUsableRate => Rate is >= 1.0 / 64 and <= 64;
}

/// <param name="Duration">Of a sample whose fragment gives none.</param>
internal sealed record FragmentDefaults(int TrackId, int Duration);

/// <param name="Codec">The container's name of the codec.</param>
/// <param name="Pcm">ffmpeg's name of the sample format that an MP4 declares for integer PCM.</param>
internal sealed record TrackHeader(string Codec, bool IsCropped, IReadOnlyList<Edit> Edits, string? Pcm = null)
{
    /// <summary>Whether the codec's parameters change within the track, as in joined files.</summary>
    public bool HasSeveralDescriptions { get; init; }

    /// <summary>Whether a browser wrote it without a language. Unlike other writers, it does not mean Matroska's default.</summary>
    public bool LacksLanguage { get; init; }

    /// <summary>The duration of the last sample in an MP4, in the track's time base.</summary>
    public int LastDuration { get; init; }

    /// <summary>Set if the track continues in fragments.</summary>
    public FragmentDefaults? Fragments { get; init; }
}

/// <summary>What MP4 and Matroska files declare, but some or all versions of ffmpeg ignore without a message.</summary>
/// <param name="Tracks">By stream index. Empty for other containers and malformed headers.</param>
internal sealed record SourceHeader(IReadOnlyDictionary<int, TrackHeader> Tracks)
{
    /// <summary>Each edit is a term of a filter expression, and ffmpeg limits their depth.</summary>
    public const int MaxEdits = 32;

    /// <summary>Some muxers write a rate of 0 into their only edit, and mean 1.</summary>
    public bool ChangesSpeed => Played.Any(edits => edits is not [{ HasUsableRate: false }] && edits.Exists(edit => edit.Rate != 1));

    /// <summary>Whether there are speed changes, and one pass through the media can apply them.</summary>
    public bool IsRetimed =>
        ChangesSpeed
        && Tracks.Values.All(track => track.Edits.Count <= MaxEdits)
        && Played.All(edits =>
            edits.TrueForAll(edit => edit.HasUsableRate)
            && edits.Zip(edits.Skip(1)).All(pair => pair.Second.MediaSeconds > pair.First.MediaEnd - 0.05)
        );

    private IEnumerable<List<Edit>> Played => Tracks.Values.Select(track => track.Edits.Where(edit => !edit.IsPause).ToList());

    /// <param name="path">A file that <see cref="ContentSniffer"/> has checked.</param>
    /// <exception cref="MediaUnusableException">This ffmpeg would turn the audio into noise.</exception>
    public static async Task<SourceHeader> ReadAsync(string path, IMediaAnalysis probe, CancellationToken ct)
    {
        var tracks = probe.Demuxer switch
        {
            "mov" => await Mp4TracksAsync(path, ct),
            "matroska" => MatroskaHeader.Tracks(await MatroskaHeader.ReadAsync(path, ct)),
            _ => [],
        };
        foreach (var audio in probe.Audio)
        {
            if (tracks.GetValueOrDefault(audio.Index)?.Pcm is { } pcm && pcm != audio.CodecName)
            {
                throw new MediaUnusableException(
                    $"The worker's ffmpeg misreads {pcm} audio in MP4. Upload it as MOV, or ask the operator for ffmpeg 7.1 or later."
                );
            }
        }
        return new(tracks);
    }

    private static async Task<Dictionary<int, TrackHeader>> Mp4TracksAsync(string path, CancellationToken ct)
    {
        await using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var tracks = Mp4Header.Tracks(await BodiesAsync(file, "moov", ct).FirstOrDefaultAsync(ct));
        if (tracks.Values.All(track => track.Fragments is null))
        {
            return tracks;
        }
        // Where a crash has cut the file off, the last sample that it lists is lost.
        var (offset, last) = await BoxHeader.ReadAsync(file, ct).LastAsync(ct);
        var isCut = last.Type == "moof" || last.Length > file.Length - offset;
        var extended = tracks.ToDictionary();
        return !isCut && await BodiesAsync(file, "moof", ct).AllAsync(each => Mp4Fragments.TryExtend(extended, each), ct)
            ? extended
            : tracks;
    }

    private static async IAsyncEnumerable<byte[]> BodiesAsync(FileStream file, string type, [EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (var (offset, box) in BoxHeader.ReadAsync(file, ct))
        {
            if (box.Type == type && box.Length <= Math.Min(ContentSniffer.MaxIndexBytes, file.Length - offset))
            {
                var body = new byte[box.Length - box.HeaderLength];
                file.Position = offset + box.HeaderLength;
                await file.ReadExactlyAsync(body, ct);
                yield return body;
            }
        }
    }
}
