using VideoPlatform.Cli;
using VideoPlatform.Cli.Moving;

namespace Worker.Tests.CommandLine;

public sealed class DryRunTests
{
    private const string Times = "00:00:01,000 --> 00:00:02,000\n";

    private readonly string _folder = Sources.NewFolder("library");

    [Theory]
    [InlineData("$RECYCLE.BIN/S-1/a.mp4", "x", "ignored $RECYCLE.BIN It is a system folder")]
    [InlineData("@eaDir/a.mp4", "x", "ignored @eaDir")]
    [InlineData("Recycled/a.mp4", "x", "planned a.mp4")]
    [InlineData("Recycler/a.mp4", "x", "planned a.mp4")]
    [InlineData("Recycled/INFO2", "x", "ignored Recycled It is a system folder")]
    [InlineData("RECYCLED/Dc1.mp4", "x", "ignored RECYCLED It is a system folder")]
    [InlineData("RECYCLER/S-1-5-21-1000/a.mp4", "x", "ignored RECYCLER It is a system folder")]
    [InlineData("talk.info.json", """{"availability":"unlisted"}""", "The video \"talk.mp4\", at most unlisted.")]
    [InlineData("talk.info.json", """{"title":"\u001b[32ma\u001b[0m","tbr": Infinity}""", "The video \"a\".")]
    [InlineData("talk.info.json", """{"chapters":[{"start_time":"0","title":"a"},{"start_time":"9.5","title":"b"}]}""", "chapters 2")]
    [InlineData("a.MOD", "x", "planned a.MOD The video \"a.MOD\".")]
    [InlineData("a.m4b", "x", "planned a.m4b")]
    [InlineData("a [id].f137.mp4", "x", "a part of a download")]
    [InlineData("talk.poster.jpeg", "x", "The poster of talk.mp4.")]
    [InlineData("Subs/talk.bul.srt", $"{Times}a", "Captions of talk.mp4: language bg, cues 1.")]
    [InlineData("talk.old.srt", "x", "ignored talk.old.srt What follows the name of talk.mp4 is no language.")]
    [InlineData("talk.en.srt", "x", "failed talk.en.srt Line 1")]
    [InlineData("talk.SRT", $"{Times}[latitude: 48.1000]", "flight data")]
    [InlineData("talk.json", """{"text":"a","segments":[{"avg_logprob": NaN}],"language":"en"}""", "another program's")]
    [InlineData("talk.mp4.json", """{"title":"talk.mp4","description":"","photoTakenTime":{}}""", "another program's")]
    [InlineData("talk.json", """{"titel":"a","descripton":"b","tag":[]}""", "failed talk.mp4")]
    [InlineData("talk.json", """{"segments":[],"visiblity":"private"}""", "failed talk.mp4")]
    public async Task Each_file_is_listed_with_what_becomes_of_it(string name, string content, string expected)
    {
        Directory.CreateDirectory(Path.GetDirectoryName($"{_folder}/{name}")!);
        await File.WriteAllTextAsync($"{_folder}/{name}", content);
        await File.WriteAllTextAsync($"{_folder}/talk.mp4", "x");
        Assert.Contains(expected, await RunAsync());
    }

    [Fact]
    public async Task A_name_that_is_not_UTF8_is_to_be_renamed()
    {
        await Tool.CheckedAsync("bash", "-c", @"echo x > ""$0""/$'\xe4.mp4'", _folder);
        var listed = await RunAsync();
        await Tool.CheckedAsync("rm", "-r", _folder); // .NET cannot delete it either
        Assert.Contains("is not UTF-8. Rename it", listed);
    }

    [Fact]
    public async Task A_description_file_is_not_reported_as_lost_beside_its_metadata()
    {
        await File.WriteAllTextAsync($"{_folder}/talk.mp4", "x");
        await File.WriteAllTextAsync($"{_folder}/talk.description", "a");
        await File.WriteAllTextAsync($"{_folder}/talk.info.json", """{"description":"a"}""");
        Assert.Contains("talk.description The description is read from the .info.json", await RunAsync());
    }

    private async Task<string> RunAsync()
    {
        MoveReport report = new(new Printer(isJson: true));
        LocalLibrary local = new(report, new());
        await local.ReadAsync([_folder]);
        await new DryRun(null, report).RunAsync(local, Ct);
        return string.Join('\n', report.Files.Select(each => $"{each.Outcome} {Path.GetFileName(each.File)} {each.Detail}{each.Error}"));
    }
}
