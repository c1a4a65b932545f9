namespace FaultRun.Histories;

/// <summary>One client edits and decodes a video, so the order of its entries is the order of what happened.</summary>
internal static class EditRules
{
    /// <summary>The tracks that were decoded after an upload or an edit, and before the video's next edit.</summary>
    public static List<Decoded> TracksAfter(IReadOnlyList<Entry> history, Entry change, string video) =>
        [
            .. After(history, change)
                .TakeWhile(entry => entry is not Edited next || next.Video != video)
                .OfType<Decoded>()
                .Where(track => track.Video == video),
        ];

    public static bool AreWhole(List<Decoded> tracks, int? frames) =>
        tracks.DistinctBy(track => track.IsAudio).Count() == 2
        && tracks.TrueForAll(track => track is { Errors: "", Frames: > 0 } && (track.IsAudio || frames is null || frames == track.Frames));

    public static IEnumerable<string> WrongFrames(IReadOnlyList<Entry> history) =>
        from edit in history.OfType<Edited>()
        let tracks = TracksAfter(history, edit, edit.Video)
        let numbers = string.Join(
            ' ',
            Enumerable.Range(edit.FirstFrame, edit.Frames + edit.Cut).Except(Enumerable.Range(edit.CutAt, edit.Cut))
        )
        where !AreWhole(tracks, edit.Frames) || tracks.Exists(track => !track.IsAudio && track.Numbers != numbers)
        select $"{edit} gave [{string.Join(", ", tracks)}]";

    public static IEnumerable<string> MissingCaptions(IReadOnlyList<Entry> history) =>
        from caption in history.OfType<Captioned>()
        let plays = After(history, caption).OfType<CaptionsLoaded>().Where(play => play.Video == caption.Video).ToList()
        where plays.Count == 0 || plays.Exists(play => !play.Files.Split('\n').Contains(caption.Text))
        select $"{caption} gave [{string.Join(", ", plays)}]";

    private static IEnumerable<Entry> After(IReadOnlyList<Entry> history, Entry first) =>
        history.SkipWhile(entry => !ReferenceEquals(entry, first)).Skip(1);
}
