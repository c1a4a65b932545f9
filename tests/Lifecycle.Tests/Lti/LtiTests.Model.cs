using Lifecycle.Tests.Access;
using Testing.Lti;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    /// <summary>The model knows whole seconds of files. After every step, it must have the platform's whole gradebook.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(LmsDialect.Moodle)]
    [InlineData(LmsDialect.Canvas)]
    public async Task Grades_are_those_of_a_model_through_watching_edits_playlist_changes_and_resets(LmsDialect dialect)
    {
        _lms.Dialect = dialect;
        var random = RunOrder.NewRandom();
        ModelVideo[] videos = [new(await LectureAsync(40)), new(await LectureAsync(40)), new(await LectureAsync(40))];
        var playlist = await _owner.ExpectAsync(
            "POST playlists",
            new { title = "Week 1", video_ids = videos.Select(each => each.Id) },
            "201"
        );
        var (route, link) = ($"playlists/{playlist.Field("id")}", await LinkAsync(isGraded: true, "playlist", playlist.Field("id")));
        ModelLearner[] learners =
        [
            new("pupil", await LaunchAsync("pupil", "a", link)),
            new("classmate", await LaunchAsync("classmate", "a", link)),
        ];
        const int Watch = 11;
        List<string> history = [];

        while (history.Count < 120)
        {
            var (video, learner) = (videos[random.Next(videos.Length)], learners[random.Next(learners.Length)]);
            var step = await StepAsync(history.Count == 0 ? Watch : random.Next(20), video, learner);
            history.Add($"{step} (video {Array.IndexOf(videos, video)}, {learner.Name})");
            await SettleAsync();
            Assert.All(learners, each =>
            {
                var grade = _lms.Gradebook.GetValueOrDefault(("a", each.Name))?.Percent;
                Assert.True(grade == each.Grade, $"{each.Name} has {grade}, not {each.Grade}, after:\n{string.Join('\n', history)}");
            });
        }

        Assert.NotEmpty(_lms.Scores);

        async Task<string> StepAsync(int kind, ModelVideo video, ModelLearner learner)
        {
            switch (kind)
            {
                case 0 when video.IsDeleted:
                    await _owner.ExpectAsync($"POST videos/{video.Id}/restore", null, "200");
                    video.IsDeleted = false;
                    return "restore";
                case 0:
                    await _owner.ExpectAsync($"DELETE videos/{video.Id}", null, "204");
                    video.IsDeleted = true;
                    return "delete";
                case 1 or 2 when !video.IsDeleted:
                    (video.Start, video.Length) = ((video.Start + random.Next(1, 20)) % 20, 10 * random.Next(1, 3));
                    await TrimAsync(video.Id, video.Start, video.Start + video.Length, of: 40);
                    return $"trim to {video.Length} s from {video.Start}";
                case 3 when !video.IsDeleted:
                    await ReplaceAsync(video.Id, 40);
                    (video.File, video.Start, video.Length) = (video.File + 1, 0, 40);
                    return "replace";
                case 4 or 5 when !video.IsDeleted:
                    await (
                        video.IsListed
                            ? _owner.ExpectAsync($"DELETE {route}/videos/{video.Id}", null, "204")
                            : _owner.ExpectAsync($"POST {route}/videos", new { video_ids = new[] { video.Id } }, "200")
                    );
                    return (video.IsListed = !video.IsListed) ? "add" : "remove";
                case 6:
                    _lms.Reset();
                    Array.ForEach(learners, each => each.Reset());
                    return "reset";
                case 7 when random.Next(2) == 0:
                    _lms.Gradebook[("a", learner.Name)] = new(learner.Override(random.Next(100) + 0.5), IsTeachers: true);
                    return "override";
                case >= Watch when video is { IsListed: true, IsDeleted: false }:
                    var from = random.Next(video.Length);
                    var to = Math.Min(from + random.Next(2, 12), video.Length);
                    await WatchAsync(learner.Launch, video.Id, video.Length, (from, to));
                    learner.Visit(videos, video.Seconds.Take(from..to));
                    return $"watch {from} to {to}";
                default:
                    await OpenAsync(learner.Launch);
                    learner.Visit(videos, []);
                    return "open";
            }
        }
    }

    private sealed class ModelVideo(Guid id)
    {
        public Guid Id => id;
        public int File { get; set; }
        public int Start { get; set; }
        public int Length { get; set; } = 40;
        public bool IsListed { get; set; } = true;
        public bool IsDeleted { get; set; }
        public IEnumerable<(Guid, int, int)> Seconds => Enumerable.Range(Start, Length).Select(second => (id, File, second));
    }

    private sealed class ModelLearner(string name, HttpClient launch)
    {
        private readonly HashSet<(Guid, int, int)> _watched = [];
        private int _score;
        private bool _isOverridden;

        public string Name => name;
        public HttpClient Launch => launch;
        public double? Grade { get; private set; }

        public void Reset() => (Grade, _isOverridden) = (null, false);

        public double Override(double grade)
        {
            (Grade, _isOverridden) = (grade, true);
            return grade;
        }

        /// <summary>A reset is noticed only if the grade is still missing at the next visit.</summary>
        public void Visit(ModelVideo[] videos, IEnumerable<(Guid, int, int)> seconds)
        {
            if (Grade is null && _score > 0)
            {
                _watched.Clear();
                _score = 0;
            }

            _watched.UnionWith(seconds);
            var shown = videos.Where(video => video.IsListed).SelectMany(video => video.Seconds).ToList();
            var share = 100m * shown.Count(_watched.Contains) / Math.Max(shown.Count, 1);
            _score = Math.Max(_score, (int)Math.Round(share, MidpointRounding.AwayFromZero));
            Grade = _isOverridden || _score == 0 ? Grade : _score;
        }
    }
}
