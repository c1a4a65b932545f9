using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Setup;

/// <param name="Registration">open, invite or closed.</param>
/// <param name="IsRegistrationFixed">Whether the configuration sets it, so that it cannot be changed here.</param>
/// <param name="KeepsProgress">Whether viewers who are signed in continue on other devices.</param>
/// <param name="ShowsChecklist">Whether admins see the steps on the front page, until all are done.</param>
/// <param name="Done">The first steps that are done, of look, registration, mail, class and backup.</param>
public sealed record SetupBody(
    string Registration,
    bool IsRegistrationFixed,
    bool KeepsProgress,
    bool ShowsChecklist,
    IReadOnlyList<string> Done
);

/// <summary>Absent and null fields stay as they are.</summary>
/// <param name="Registration">open, invite or closed.</param>
/// <param name="KeepsProgress">False stops recording. What was recorded stays until it expires or its account clears it.</param>
[StrictBody]
public sealed record SetupPatch([property: Field(FieldSyntax.Keyword)] string? Registration, bool? KeepsProgress, bool? ShowsChecklist);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SetupBody))]
[JsonSerializable(typeof(SetupPatch))]
internal sealed partial class SetupJson : JsonSerializerContext;
