namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<LtiSetup> GetLtiSetupAsync(CancellationToken ct = default) => SendAsync<LtiSetup>(new(Get, "/api/v1/lti/platforms"), ct);

    public Task<LtiPlatformInfo> CreateLtiPlatformAsync(LtiPlatformEdit platform, CancellationToken ct = default) =>
        SendAsync<LtiPlatformInfo>(new(Post, "/api/v1/lti/platforms", platform), ct);

    public Task<LtiPlatformInfo> UpdateLtiPlatformAsync(Guid platformId, LtiPlatformEdit edit, CancellationToken ct = default) =>
        SendAsync<LtiPlatformInfo>(new(Patch, $"/api/v1/lti/platforms/{platformId}", edit), ct);

    public Task DeleteLtiPlatformAsync(Guid platformId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/lti/platforms/{platformId}"), ct);

    /// <summary>Throws unless the platform and this site can read each other's keys.</summary>
    public Task CheckLtiPlatformAsync(Guid platformId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/lti/platforms/{platformId}/check"), ct);

    public Task<LtiRegistrationLink> CreateLtiRegistrationLinkAsync(CancellationToken ct = default) =>
        SendAsync<LtiRegistrationLink>(new(Post, "/api/v1/lti/registration-link"), ct);

    public IAsyncEnumerable<LtiUseInfo> ListLtiUsesAsync(string? state = null, CancellationToken ct = default) =>
        PagesAsync<LtiUseInfo>(WithQuery("/api/v1/lti/uses", new { state }), "uses", ct);

    public IAsyncEnumerable<LtiCourseInfo> ListLtiCoursesAsync(CancellationToken ct = default) =>
        PagesAsync<LtiCourseInfo>("/api/v1/lti/courses", "courses", ct);

    /// <summary>Lists what a course can watch of yours.</summary>
    public IAsyncEnumerable<LtiUseInfo> ListLtiCourseUsesAsync(Guid courseId, CancellationToken ct = default) =>
        PagesAsync<LtiUseInfo>(WithQuery("/api/v1/lti/uses", new { state = "active", course = courseId }), "uses", ct);

    /// <summary>Lets a course watch what an earlier course's uses name.</summary>
    public Task AllowLtiCourseAsync(Guid courseId, IReadOnlyList<Guid> useIds, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/lti/courses/{courseId}/grants", new { useIds }), ct);

    public Task AllowLtiUseAsync(Guid useId, CancellationToken ct = default) => RunAsync(new(Put, $"/api/v1/lti/uses/{useId}/grant"), ct);

    public Task EndLtiUseAsync(Guid useId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/lti/uses/{useId}/grant"), ct);
}
