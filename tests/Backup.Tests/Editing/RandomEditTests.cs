using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Versions;
using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Applies random edits to <see cref="EditModel"/> and to the platform, and compares what a viewer gets after each.</summary>
[Trait("Category", "Thorough")]
public sealed class RandomEditTests(Studio studio) : IClassFixture<Studio>
{
    private readonly Random _random = RunOrder.NewRandom();
    private readonly List<string> _steps = [];
    private readonly SortedDictionary<int, EditModel> _versions = [];
    private Guid _video;

    private EditModel Served => _versions.Last().Value;

    private string Language => _random.Next(2) == 0 ? "en" : "de";

    [Theory]
    [InlineData(50)]
    [InlineData(300, Traits = ["Category", "Long"])]
    public async Task A_viewer_gets_what_the_model_says(int steps)
    {
        await studio.ChangeOwnerAsync();
        _video = await Studio.SendFormAsync(studio.Owner, SessionClient.Random(100), "first.mp4");
        await PublishNewAsync(new(new()));
        await studio.CallAsync(_video, "PATCH", 200, new { visibility = "public", description = "See 0:05." });
        Func<Task>[] edits =
        [
            TrimAsync,
            TrimAsync,
            CutAsync,
            CutAsync,
            ReplaceAsync,
            RestoreAsync,
            RestoreAsync,
            CorrectAsync,
            DeleteTrackAsync,
            SetChaptersAsync,
            ChoosePosterAsync,
            RemoveVersionAsync,
            DeleteAndUndoAsync,
        ];
        for (var step = 1; step <= steps; step++)
        {
            var edit = step % 20 == 0 ? ExportAsync : edits[_random.Next(edits.Length)];
            await edit();
            _steps.Add($"{edit.Method.Name} {_versions.Last().Key} {string.Join('+', Served.Shown)}");
            await CompareAsync();
        }
    }

    private static string WebVttOf(SortedDictionary<int, string> cues) =>
        "WEBVTT\n\n" + string.Concat(cues.Select(cue => $"00:00:{cue.Key:00}.000 --> 00:00:{cue.Key + 1:00}.000\n{cue.Value}\n\n"));

    private async Task CompareAsync()
    {
        var history = string.Join(", ", _steps.TakeLast(25));
        var video = await studio.CallAsync(_video, "GET", 200);
        var chapters = await studio.CallAsync(_video, "GET /chapters", 200);
        string[] expected =
        [
            .. Served.File.Tracks.Keys,
            .. Served.Chapters().Select(each => $"{each.Key} {each.Value}"),
            $"{Served.File.Anchor - Served.Start}",
            $"{Served.HasPoster}",
        ];
        string[] seen =
        [
            .. (await studio.CallAsync(_video, "GET /captions", 200))
                .GetProperty("captions")
                .EnumerateArray()
                .Select(each => $"{each.GetProperty("language")}"),
            .. chapters.GetProperty("chapters").EnumerateArray().Select(each => $"{each.GetProperty("start")} {each.GetProperty("title")}"),
            chapters.TryGetProperty("description_shift", out var shift) ? $"{shift}" : "0",
            $"{video.TryGetProperty("custom_poster", out _)}",
        ];
        Assert.True(expected.SequenceEqual(seen), $"{string.Join('|', seen)} instead of {string.Join('|', expected)} after {history}");
        if (
            Served.Shown.IndexOf(Served.File.Anchor + 5) is >= 0 and var linked
            && chapters.TryGetProperty("description_shifts", out var shifts)
        )
        {
            var moved = shifts.EnumerateArray().Last(each => each.GetProperty("from").GetDouble() <= 5).GetProperty("seconds").GetDouble();
            Assert.True(5 + moved == linked, $"0:05 is moved by {moved} s instead of to {linked} s after {history}");
        }

        await studio.StatusAsync(_video, "poster", Served.HasPoster ? 200 : 404);
        foreach (var (number, version) in _versions.TakeLast(2))
        {
            foreach (var language in version.File.Tracks.Keys)
            {
                var track = WebVttOf(version.CuesOf(language));
                await Poll.UntilAsync(
                    () => TrackAsync(number, language),
                    text => text == track,
                    Timely.Within(20),
                    $"{track} after {history}"
                );
            }
        }

        if (_versions.Values.SelectMany(each => each.File.Tracks.Values).SelectMany(cues => cues.Values).ToList() is [_, ..] words)
        {
            var word = words[_random.Next(words.Count)];
            var isFound = (await studio.Owner.GetStringAsync($"/api/v1/public/videos?q={word}", Ct)).Contains($"{_video}");
            Assert.True(isFound == Served.File.Tracks.Keys.Any(each => Served.CuesOf(each).ContainsValue(word)), $"{word} after {history}");
        }
    }

    private async Task<string> TrackAsync(int version, string language)
    {
        using var response = await studio.Viewer.GetAsync($"/stream/{_video}/segment/v{version}-captions-{language}.vtt", Ct);
        return await response.Content.ReadAsStringAsync(Ct);
    }

    private async Task TrimAsync()
    {
        var (start, end) = _random.Next(4) == 0 ? (0, 12) : (_random.Next(6), _random.Next(7, 13));
        await EditAsync(new { start, end }, Served with { Start = start, End = end });
    }

    /// <summary>Sends each second as a cut of its own, in any order.</summary>
    private Task CutAsync()
    {
        var next = Served with { Cuts = _random.Next(4) == 0 ? 0 : _random.Next(1 << 12) & _random.Next(1 << 12) };
        var cuts = Enumerable.Range(0, 12).Where(next.IsCut).Select(start => new { start, end = start + 1 }).ToArray();
        _random.Shuffle(cuts);
        return EditAsync(new { cuts }, next);
    }

    private async Task EditAsync(object body, EditModel next)
    {
        await studio.CallAsync(_video, "PUT /trim", next.Shown.Count > 0 ? 202 : 400, body);
        await PublishAsync(next.Shown.Count > 0 ? next : Served);
    }

    private async Task ReplaceAsync()
    {
        EditModel next = new(new());
        await studio.ReplaceAsync(_video);
        await (_random.Next(2) == 0 ? PutAsync(next) : Task.CompletedTask);
        await (_random.Next(4) == 0 ? studio.ReplaceAsync(_video) : Task.CompletedTask);
        Served.CarryTo(next.File);
        await PublishNewAsync(next);
    }

    private async Task RestoreAsync()
    {
        var (number, version) = _versions.ElementAt(_random.Next(_versions.Count));
        await studio.CallAsync(_video, $"POST /versions/{number}/restore", 202);
        await PublishAsync(version);
    }

    private Task CorrectAsync() => PutAsync(Served);

    private async Task PutAsync(EditModel version)
    {
        var language = Language;
        version.Put(language, $"w{_steps.Count}");
        using StringContent file = new(WebVttOf(version.CuesOf(language)));
        (await studio.Owner.PutAsync($"/api/v1/videos/{_video}/captions/{language}", file, Ct)).EnsureSuccessStatusCode().Dispose();
    }

    private async Task DeleteTrackAsync()
    {
        if (Language is var language && Served.File.Tracks.ContainsKey(language))
        {
            await studio.CallAsync(_video, $"DELETE /captions/{language}", 204);
            _versions.Values.ToList().ForEach(version => version.File.Tracks.Remove(language));
        }
    }

    private async Task SetChaptersAsync()
    {
        var chapters = Enumerable
            .Range(0, Served.Shown.Count)
            .Where(at => at % 3 == 0)
            .Select(start => new { start, title = $"c{_steps.Count}-{start}" })
            .ToList();
        await studio.CallAsync(_video, "DELETE /chapters", 204);
        await studio.CallAsync(_video, "PUT /chapters", 200, new { chapters });
        Served.File.Chapters = new(chapters.ToDictionary(each => Served.Shown[each.start], each => each.title));
    }

    private async Task ChoosePosterAsync()
    {
        var second = _random.Next(Served.Shown.Count);
        await new PosterStore(studio.Store.Database, studio.Platform.Objects).SetAsync(_video, [1], new(_versions.Last().Key, second), Ct);
        Served.File.PosterAt = Served.Shown[second];
    }

    private async Task RemoveVersionAsync()
    {
        if (_versions.Count > 1 && _versions.Keys.ElementAt(_random.Next(_versions.Count - 1)) is var number && _versions.Remove(number))
        {
            await studio.CallAsync(_video, $"DELETE /versions/{number}", 200);
            await studio.SweepAsync(_video);
        }
    }

    private async Task DeleteAndUndoAsync()
    {
        await studio.CallAsync(_video, "DELETE", 204);
        await studio.SweepAsync(_video);
        await studio.CallAsync(_video, "POST /restore", 200);
    }

    /// <summary>Goes on with the copy in another account. A poster would become an image, and the test's frames are none.</summary>
    private async Task ExportAsync()
    {
        var (folder, copy) = (Sources.NewFolder("export"), Served);
        await studio.CallAsync(_video, "DELETE /poster", 204);
        await RunToolAsync("export", folder);
        await studio.ChangeOwnerAsync();
        await RunToolAsync("upload", folder);
        (copy.File.PosterAt, copy.File.HasEmbedded) = (null, false);
        copy.File.Tracks.Where(track => track.Value.Count == 0).ToList().ForEach(track => copy.File.Tracks.Remove(track.Key));
        _versions.Clear();
        _versions[copy == new EditModel(copy.File) ? 1 : 2] = copy;
    }

    private async Task RunToolAsync(params string[] arguments)
    {
        await using var tool = studio.StartTool(arguments);
        await Poll.UntilAsync(
            async () =>
            {
                var hasExited = tool.HasExited;
                await WorkAsync();
                return hasExited;
            },
            Timely.Within(90),
            "vp"
        );
        await tool.ExitedAsync();
        Assert.True(tool.ExitCode == 0, tool.Output);
    }

    private Task PublishNewAsync(EditModel version)
    {
        version.File.HasEmbedded = version.File.Tracks.TryAdd("de", new() { [2] = "eingebettet" });
        return PublishAsync(version);
    }

    private async Task PublishAsync(EditModel version)
    {
        if (await WorkAsync() is { } number)
        {
            _versions[number] = version;
        }

        Assert.Equal(version, Served);
        _versions.Keys.SkipLast(11).ToList().ForEach(each => _versions.Remove(each));
    }

    /// <summary>Runs all jobs in a worker's place. Every file has German subtitles.</summary>
    /// <returns>The version that it has published.</returns>
    private async Task<int?> WorkAsync()
    {
        var (outcomes, version) = (studio.Store.Get<TaskOutcomes>(), default(int?));
        while (await studio.ClaimAsync() is { } task)
        {
            if (task.Version > 0)
            {
                (_video, version) = (
                    task.VideoId,
                    (await studio.PublishAsync(media: """{"durationSeconds":12,"subtitles":{}}""", plan: task)).Version
                );
                continue;
            }

            await outcomes.OfferCaptionsAsync(
                task,
                new(new("de", "Deutsch"), CaptionOrigin.Embedded, [new(2000, 3000, "eingebettet")]),
                Ct
            );
            await outcomes.CompleteCaptionsAsync(task, Ct);
        }

        return version;
    }
}
