using Bunit;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Localization;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Branding;
using VideoPlatform.Web.Components;
using VideoPlatform.Web.Components.Details;
using VideoPlatform.Web.Components.Streams;

namespace Web.Tests;

/// <summary>The components that decide what to show, each without a page.</summary>
public sealed class ComponentTests : BunitContext
{
    private static readonly DateTimeOffset _noon = new(2030, 1, 1, 12, 0, 0, TimeSpan.Zero);

    public ComponentTests()
    {
        Services.AddSingleton<SiteCache>().AddPlatformApi().AddSingleton<IStringLocalizer<UiTexts>, UiTexts>();
        ComponentFactories.AddStub<AntiforgeryToken>();
    }

    [Theory]
    [InlineData("pending", "cancel")]
    [InlineData("queued", "pause cancel")]
    [InlineData("processing", "pause cancel")]
    [InlineData("paused", "resume cancel")]
    [InlineData("failed", "retry")]
    [InlineData("completed", "")]
    [InlineData("cancelled", "")]
    public void A_job_offers_what_its_state_allows_and_asks_before_work_is_lost(string status, string actions)
    {
        Job job = new(Guid.NewGuid(), Guid.NewGuid(), "ingest", status, 5, 40, null, 1, null, null, _noon, null, null);
        var forms = Render<JobTable>(table => table.Add(p => p.Jobs, [job]).Add(p => p.NameOf, _ => "Harbour")).FindAll("form");
        Assert.Equal(actions, string.Join(' ', forms.Select(form => Path.GetFileName(form.GetAttribute("action")))));
        Assert.All(forms, form => Assert.Equal(form.TextContent.Trim() == "Cancel", form.HasAttribute("data-confirm")));
    }

    [Fact]
    public void Tasks_are_summed_up_and_only_running_or_troubled_ones_are_listed()
    {
        JobTask[] tasks =
        [
            new("chunk", "done", 100, 1, "worker-0", null),
            new("chunk", "leased", 60, 2, "worker-1", "The lease expired."),
            new("chunk", "runnable", 0, 0, null, null),
            new("chunk", "runnable", 0, 0, null, null),
        ];
        var list = Render<JobTasks>(component => component.Add(p => p.Of, tasks));
        Assert.Equal(("0.4", "1 of 4 parts"), (list.Find("progress").GetAttribute("value"), list.Find(".number").TextContent));
        Assert.Matches(
            "^Part 2, 60.*, worker-1, attempt 2, last failure: The lease expired.$",
            Assert.Single(list.FindAll("li li")).TextContent
        );
    }

    [Theory]
    [InlineData("AwaitLifecycleConfirmation", null, "now")]
    [InlineData("AwaitLifecycleConfirmation", "Success", "done")]
    [InlineData("AwaitLifecycleConfirmation", "Timeout", "failed")]
    [InlineData("WorkflowSucceeded", null, "done")]
    [InlineData("WorkflowFailed", null, "failed")]
    public void Of_the_eleven_states_only_those_that_were_entered_are_marked(string state, string? outcome, string mark)
    {
        LiveWorkflow workflow = new(state, null, [new(state, _noon, outcome is null ? null : _noon, 1, 1, outcome, null)]);
        var steps = Render<Workflow>(component => component.Add(p => p.Of, workflow)).FindAll("li");
        Assert.Equal(11, steps.Count);
        var marked = Assert.Single(steps, step => step.ClassList.Length > 0);
        Assert.Equal(
            (state, mark, mark == "now"),
            (marked.GetAttribute("data-key"), marked.ClassName, marked.HasAttribute("aria-current"))
        );
    }

    [Theory]
    [InlineData(false, "720p, 360p")]
    [InlineData(true, "720p, 360p (source passed through)")]
    public void The_health_of_an_input_lists_its_renditions(bool passthrough, string shown)
    {
        LiveIngest ingest = new(null, null, null, new(null, null, 0, [], ["720p", "360p"], passthrough), _noon);
        Assert.Equal(
            shown,
            Render<InputHealth>(component => component.Add(p => p.Of, ingest)).Find(".facts dd:last-child").TextContent.Trim()
        );
    }

    [Theory]
    [InlineData(0.05, null, "No problems", "since it connected")]
    [InlineData(-1.5, null, "−1.5 s since it connected", "Nothing has arrived")]
    [InlineData(0, "The sound has stopped.", "The sound has stopped.", "No problems")]
    [InlineData(0, null, "The input is interrupted.", "No problems", 13)]
    public void The_health_of_an_input_names_only_what_matters(double drift, string? problem, string shown, string hidden, int pause = 0)
    {
        var lastSegment = TimeProvider.System.GetUtcNow().AddSeconds(pause > 0 ? -pause : 60);
        LiveIngest ingest = new(null, null, null, new(null, null, drift, problem is null ? [] : [new(problem, _noon)]), lastSegment);
        var text = string.Concat(Render<InputHealth>(component => component.Add(p => p.Of, ingest)).Nodes.Select(node => node.TextContent));
        Assert.Contains(shown, text, StringComparison.Ordinal);
        Assert.DoesNotContain(hidden, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("queued", "Waiting")]
    [InlineData("unhealthy", "No heartbeat")]
    [InlineData("ARCHIVED", "Archived")]
    [InlineData("", "Unknown")]
    public void A_state_has_a_label_even_if_it_comes_from_a_newer_version(string state, string label) =>
        Assert.Equal(label, Render<StateChip>(chip => chip.Add(p => p.Of, state)).Find(".chip").TextContent);
}
