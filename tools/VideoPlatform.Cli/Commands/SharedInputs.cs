namespace VideoPlatform.Cli.Commands;

/// <summary>Arguments and options of several commands.</summary>
internal static class SharedInputs
{
    public static Argument<Guid> VideoId { get; } = new("video") { Description = "The video's id" };

    public static Option<string> Title { get; } = new("--title") { Description = "1 to 255 characters" };

    public static Option<string> Description { get; } = new("--description") { Description = "Up to 10,000 characters" };

    public static Option<string[]> Tags { get; } =
        new("--tags", "--tag")
        {
            Description = "Repeated, or separated by commas",
            CustomParser = given =>
                [
                    .. given.Tokens.SelectMany(token =>
                        token.Value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    ),
                ],
        };

    public static Option<string> Visibility { get; } =
        new Option<string>("--visibility") { Description = "Who can watch" }.AcceptOnlyFromAmong(
            "public",
            "unlisted",
            "internal",
            "private"
        );

    public static Option<string> Status { get; } = new("--status") { Description = "Only those with this status, such as failed" };

    public static Option<int?> Limit { get; } = new("--limit") { Description = "At most this many [default: all]" };
}
