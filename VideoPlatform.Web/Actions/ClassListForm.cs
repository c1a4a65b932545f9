using System.Text;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Texts;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>The form <b>Add people</b> of a group: first a preview of the list, then its confirmation.</summary>
internal static partial class ClassListForm
{
    public static async Task<IResult> PreviewAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        if (await ListOfAsync(form, context.RequestAborted) is not { } list)
        {
            return NoList(context);
        }

        var sent = OptionsOf(form);
        var preview = await api.Client.PreviewGroupMembersAsync(id, list, sent, context.RequestAborted);
        var shown = WithSuggestions(sent, preview);
        if (shown != sent) // the confirmation sends what is shown, so the preview must be of that
        {
            preview = await api.Client.PreviewGroupMembersAsync(id, list, shown, context.RequestAborted);
        }

        var people = preview.Lines.Count(line => line.Outcome == "ready");
        var message = preview.Refusal is { } refusal ? context.Say(refusal) : SummaryOf(context, preview, people);
        var results = ResultsOf(context, preview.Lines);
        return !WantsJson(context)
            ? Results.Text(string.Join('\n', results.Select(each => $"{each.Text}\t{each.Note}\t{each.Outcome}").Prepend(message)))
            : Results.Json(
                new
                {
                    message,
                    results,
                    isRefused = preview.Refusal is not null,
                    choices = ChoicesOf(context, preview, shown),
                    confirmation = people > 0 ? context.Say("Add {0} person|Add {0} people", people) : "",
                }
            );
    }

    public static async Task<IResult> AddAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        if (await ListOfAsync(form, context.RequestAborted) is not { } list)
        {
            return NoList(context);
        }

        var lines = await api.Client.ImportGroupMembersAsync(id, list, OptionsOf(form), context.RequestAborted);
        int Count(string outcome) => lines.Count(line => line.Outcome == outcome);
        var message = context.Say(
            "Added: {0}. Invited: {1}. Already members: {2}. Refused lines: {3}.",
            Count("added"),
            Count("offered"),
            Count("already_member"),
            Count("invalid")
        );
        return WantsJson(context) ? Results.Json(new { message, results = ResultsOf(context, lines) }) : context.Done(message);
    }

    private static IResult NoList(HttpContext context) => context.Fail(context.Say("Either enter addresses or choose a file."));

    private static bool WantsJson(HttpContext context) => context.Request.Headers.Accept == "application/json";

    /// <returns>Null unless the form has either text or a file.</returns>
    private static async Task<byte[]?> ListOfAsync(IFormCollection form, CancellationToken ct)
    {
        var typed = form["addresses"].ToString();
        using MemoryStream file = new();
        await (form.Files["file"]?.CopyToAsync(file, ct) ?? Task.CompletedTask);
        return string.IsNullOrWhiteSpace(typed) == (file.Length == 0) ? null
            : file.Length > 0 ? file.ToArray()
            : Encoding.UTF8.GetBytes(typed);
    }

    private static MemberListOptions OptionsOf(IFormCollection form) =>
        new()
        {
            Role = form["role"],
            AccountRole = form["accountRole"],
            Sheet = form["sheet"],
            Column = form["column"],
            NameColumn = form["nameColumn"],
            SurnameColumn = form["surnameColumn"],
        };

    /// <summary>Fills the choices that the form has not shown yet.</summary>
    private static MemberListOptions WithSuggestions(MemberListOptions sent, MemberListPreview preview)
    {
        string? Find(Regex heading) =>
            preview.Columns.Where(each => !each.HasAddresses && heading.IsMatch(Letters.Fold(each.Name))).ToList() is [var only]
                ? only.Name
                : null;
        var (first, whole) = (Find(FirstName()), Find(WholeName()));
        return preview.Columns.Count == 0 || sent.Column is not null
            ? sent
            : sent with
            {
                Column = preview.Column,
                NameColumn = first ?? whole,
                SurnameColumn = first is null ? null : Find(LastName()) ?? whole,
            };
    }

    private static string SummaryOf(HttpContext context, MemberListPreview preview, int people) =>
        string.Join(
            ' ',
            preview.Columns.Count == 0
                ? context.Say("The list has {0} person.|The list has {0} people.", people)
                : context.Say("The column “{1}” has {0} person.|The column “{1}” has {0} people.", people, preview.Column!),
            preview.Lines.Count(line => line.Outcome == "invalid") is > 0 and var refused
                ? context.Say("{0} line is refused.|{0} lines are refused.", refused)
                : null,
            context.Say("Nothing has been sent yet.")
        );

    private static List<Choice> ChoicesOf(HttpContext context, MemberListPreview preview, MemberListOptions shown)
    {
        var (choose, none) = (new ChoiceOption("", context.Say("Choose…")), new ChoiceOption("", context.Say("No column")));
        var columns = preview.Columns.ToLookup(
            each => each.HasAddresses,
            each => new ChoiceOption(each.Name, $"{each.Name} ({each.Example})")
        );
        Choice[] choices =
        [
            new(
                "sheet",
                shown.Sheet,
                [choose, .. preview.Sheets.Count > 1 ? preview.Sheets.Select(each => new ChoiceOption(each, each)) : []]
            ),
            new("column", shown.Column, [choose, .. columns[true]]),
            new("nameColumn", shown.NameColumn, [none, .. columns[false]]),
            new("surnameColumn", shown.SurnameColumn, [none, .. columns[false].Count() > 1 ? columns[false] : []]),
        ];
        return [.. choices.Where(choice => choice.Options.Length > 1)];
    }

    /// <summary>Refused lines come first, and headings last.</summary>
    private static List<LineResult> ResultsOf(HttpContext context, IReadOnlyList<MemberLine> lines) =>
        [
            .. lines
                .OrderBy(line => (line.Outcome != "invalid", line.Outcome == "header"))
                .Select(line => new LineResult(
                    context.Say("Line {0}: {1}", line.Line, line.Text),
                    line.Cause is { } cause ? context.Say(cause) : line.Name ?? "",
                    OutcomeOf(context, line),
                    line.Outcome == "invalid"
                )),
        ];

    private static string OutcomeOf(HttpContext context, MemberLine line) =>
        line.Outcome switch
        {
            "ready" => "",
            "added" => context.Say("Added"),
            "offered" => context.Say("Invited"),
            "already_member" => context.Say("Already a member"),
            "duplicate" => context.Say("Listed twice"),
            "header" => context.Say("Heading"),
            _ => context.Say("Refused"),
        };

    [GeneratedRegex("^((first|given|fore|vor)[ _]?name|prenom|nombre)$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex FirstName();

    [GeneratedRegex("^((last|family|sur|nach|familien|long)[ _]?name|apellidos?)$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex LastName();

    [GeneratedRegex(
        @"^((full[ _]?)?name( \(original name\))?|nom|pupil|student|schuler|eleve|alumno)$",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex WholeName();

    private sealed record Choice(string Name, string? Value, ChoiceOption[] Options);

    private sealed record ChoiceOption(string Value, string Text);

    private sealed record LineResult(string Text, string Note, string Outcome, bool Invalid);
}
