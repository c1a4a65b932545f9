using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Layout;

/// <summary>Counts the open reports for the admins' badge. Admins share the count, so most pages make no request.</summary>
internal sealed class OpenReports(TimeProvider time)
{
    public const int MaxShown = 9;

    private static readonly TimeSpan _maxAge = TimeSpan.FromSeconds(10);

    private long _askedAt;
    private int _count;

    /// <param name="api">With an admin's session.</param>
    /// <returns>At most one more than <see cref="MaxShown"/>. During an outage, the last known count.</returns>
    public async Task<int> CountAsync(PlatformApi api, bool mustBeCurrent)
    {
        if (mustBeCurrent || _askedAt == 0 || time.GetElapsedTime(_askedAt) >= _maxAge)
        {
            _askedAt = time.GetTimestamp();
            _count = (await api.FindIfAvailableAsync<ReportList>($"/api/v1/reports?limit={MaxShown + 1}"))?.Reports.Count ?? _count;
        }

        return _count;
    }
}
