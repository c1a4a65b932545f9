namespace VideoPlatform.Media.Planning;

/// <summary>Applies an edit list to a track that is read with its media times. ffmpeg's demuxer ignores the rate of an edit.</summary>
internal static class SpeedFilters
{
    public static string Video(IReadOnlyList<Edit> edits)
    {
        var played = Played(edits);
        if (played.Count == 0)
        {
            return "null";
        }
        // The margin keeps a frame at an edit's boundary from being rounded to the wrong side.
        const double Margin = 0.0001;
        var shown = played.Select(each => $"between(t,{each.Edit.MediaSeconds - Margin:F6},{each.Edit.MediaEnd - Margin:F6})");
        var time = played.Aggregate("0", (earlier, each) =>
            $"if(gte(T,{each.Edit.MediaSeconds - Margin:F6}),{each.Start:F6}+(T-{each.Edit.MediaSeconds:F6})/{each.Edit.Rate:F6},{earlier})"
        );
        return $"settb=1/{VideoPlan.Timescale},select='{string.Join('+', shown)}',setpts='round({time}/TB)'";
    }

    /// <summary>Keeps the pitch.</summary>
    public static string Audio(IReadOnlyList<Edit> edits)
    {
        var played = Played(edits);
        if (played.Count == 0)
        {
            return "anull";
        }
        var parts = played.Select(
            (each, i) =>
            {
                var (edit, start) = each;
                var pause = start - (i == 0 ? 0 : played[i - 1].Start + played[i - 1].Edit.Seconds);
                var steps = (int)Math.Ceiling(Math.Abs(Math.Log2(edit.Rate))); // one atempo halves or doubles at most
                var tempo = string.Concat(Enumerable.Repeat($"atempo={Math.Pow(edit.Rate, 1.0 / steps):F6},", steps));
                return $"[i{i}]atrim={edit.MediaSeconds:F6}:{edit.MediaEnd:F6},asetpts=N/SR/TB,{tempo}adelay={pause * 1000:F0}:all=1,"
                    + $"apad=whole_dur={pause + edit.Seconds:F6},asetpts=N/SR/TB,atrim=end={pause + edit.Seconds:F6}[o{i}];";
            }
        );
        return $"asplit={played.Count}{Labels('i')};{string.Concat(parts)}{Labels('o')}concat=n={played.Count}:v=0:a=1";

        string Labels(char side) => string.Concat(played.Select((_, i) => $"[{side}{i}]"));
    }

    private static List<(Edit Edit, double Start)> Played(IReadOnlyList<Edit> edits) =>
        [.. edits.Select((edit, i) => (edit, edits.Take(i).Sum(before => before.Seconds))).Where(each => !each.edit.IsPause)];
}
