using Microsoft.IdentityModel.Tokens;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>
/// Keeps the platforms' public keys for ten minutes. A launch with an unknown key waits for the next read, so that a new key works
/// immediately. IdentityModel's ConfigurationManager would refuse such launches until its refresh interval has passed.
/// </summary>
internal sealed class LmsKeys(LmsHttp http, TimeProvider time)
{
    private static readonly TimeSpan _freshFor = TimeSpan.FromMinutes(10);

    /// <summary>The age up to which known keys serve while the platform does not deliver its key set.</summary>
    private static readonly TimeSpan _usableFor = TimeSpan.FromHours(6);

    /// <summary>The interval between reads for unknown keys, which anyone can make up.</summary>
    private static readonly TimeSpan _readEvery = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, KeySet> _sets = [];

    public async Task<IList<SecurityKey>> GetAsync(string url, bool renews)
    {
        KeySet set;
        Task<IList<SecurityKey>> reading;
        lock (_gate)
        {
            if (_sets.Count > LtiPlatforms.MaxPlatforms)
            {
                _sets.Clear();
            }

            set = _sets[url] = _sets.GetValueOrDefault(url) ?? new();
            reading =
                !renews && set.Keys is { } keys && time.GetElapsedTime(set.ReadAt) < _freshFor ? Task.FromResult(keys)
                : set.Reading is { IsCompleted: false } running ? running
                : set.Reading = ReadAsync(url, set);
        }

        try
        {
            return await reading;
        }
        catch (LtiException failure)
            when (failure.IsOutage && !renews && set.Keys is { } known && time.GetElapsedTime(set.ReadAt) < _usableFor)
        {
            return known;
        }
    }

    private async Task<IList<SecurityKey>> ReadAsync(string url, KeySet set)
    {
        if (set.TriedAt is { } last && _readEvery - time.GetElapsedTime(last) is var wait && wait > TimeSpan.Zero)
        {
            await Task.Delay(wait, time);
        }

        set.TriedAt = time.GetTimestamp();
        try
        {
            var json = LtiValues.Parse(await http.SendAsync(url, null, null, CancellationToken.None)); // all launches share this read
            var keys = new JsonWebKeySet(json.GetRawText()).GetSigningKeys();
            (set.Keys, set.ReadAt) = (keys, time.GetTimestamp());
            return keys;
        }
        catch (ArgumentException)
        {
            throw new LtiException("The learning platform's key set is invalid.");
        }
    }

    private sealed class KeySet
    {
        public IList<SecurityKey>? Keys { get; set; }
        public Task<IList<SecurityKey>>? Reading { get; set; }
        public long ReadAt { get; set; }
        public long? TriedAt { get; set; }
    }
}
