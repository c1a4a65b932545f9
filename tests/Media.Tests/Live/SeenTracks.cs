using VideoPlatform.Media.Live.Tracks;

namespace Media.Tests.Live;

/// <summary>A generation that the track rule has begun.</summary>
internal sealed record SeenGeneration(PictureCoding Picture, SoundCoding Sound, long At)
{
    public List<TrackFrame> Pictures { get; } = [];

    public List<TrackFrame> Sounds { get; } = [];
}

/// <summary>Collects what the track rule makes of a broadcast.</summary>
internal sealed class SeenTracks
{
    private const long Second = TrackClock.Second;

    public TrackRule Rule { get; } = new();

    public List<SeenGeneration> Generations { get; } = [];

    public List<TrackFrame> Pictures => [.. Generations.SelectMany(part => part.Pictures)];

    public List<TrackFrame> Sound => [.. Generations.SelectMany(part => part.Sounds)];

    public void Complete()
    {
        Rule.Complete();
        while (Rule.Next() is { } output)
        {
            if (output is TrackStart start)
            {
                Generations.Add(new(start.Picture, start.Sound, start.At));
            }
            else if (output is TrackFrame frame)
            {
                (frame.IsPicture ? Generations[^1].Pictures : Generations[^1].Sounds).Add(frame);
            }
        }
    }

    /// <summary>Checks that times increase, that both tracks cover the whole broadcast, and that it has about this duration.</summary>
    public void AssertWhole(double seconds)
    {
        foreach (var generation in Generations)
        {
            foreach (var track in (List<TrackFrame>[])[generation.Pictures, generation.Sounds])
            {
                Assert.NotEmpty(track);
                Assert.All(track.Zip(track.Skip(1)), pair =>
                    Assert.InRange(pair.Second.Decode - pair.First.Decode, -Second / 10, 1.6 * Second)
                );
                Assert.InRange(track[0].Decode - generation.At, -Second, 1.3 * Second);
            }

            Assert.InRange(generation.Pictures[^1].Decode - generation.Sounds[^1].Decode, -3.3 * Second, 3.3 * Second);
        }

        var ends = Generations[^1];
        Assert.InRange(
            (Math.Max(ends.Pictures[^1].Decode, ends.Sounds[^1].Decode) - Generations[0].At) / (double)Second,
            seconds - 2.5,
            seconds + 2.5
        );
    }
}
