using System.Buffers.Text;
using VideoPlatform.Accounts;

namespace Live.Api.Ingest;

/// <summary>
/// The keys with which broadcasters push: a MAC of the id and the row's random salt, then that salt. So a made-up key costs no query, and
/// the database alone gives no key. Streams of earlier releases have no salt.
/// </summary>
public sealed class StreamKeys(IOptions<AccountOptions> accounts, IOptions<StreamOptions> streams)
{
    private const int MacChars = 43;

    private readonly byte[][] _keys = accounts.Value.KeysFor("stream-key");

    /// <param name="key">One that <see cref="WasIssued"/>. It is current if the row still has this salt.</param>
    public static Guid? SaltOf(string key) => key.Length > MacChars ? new(Base64Url.DecodeFromChars(key.AsSpan(MacChars))) : null;

    public string KeyOf(string id, Guid? salt)
    {
        var end = Base64Url.EncodeToString(salt?.ToByteArray());
        return StreamMac.Of(_keys[0], Signed(id, end)) + end;
    }

    public bool WasIssued(string id, string key) =>
        key.Length >= MacChars && Array.Exists(_keys, each => StreamMac.Matches(each, Signed(id, key[MacChars..]), key[..MacChars]));

    /// <returns>The address to push to, with its key, or <see langword="null"/> if the platform has no ingest of its own.</returns>
    public string? PushUrlOf(string id, Guid? salt) =>
        streams.Value.IngestUrl is { Length: > 0 } ingest ? $"{ingest.TrimEnd('/')}/{id}?key={KeyOf(id, salt)}" : null;

    private static string Signed(string id, string salt) => salt.Length == 0 ? id : $"{id} {salt}";
}
