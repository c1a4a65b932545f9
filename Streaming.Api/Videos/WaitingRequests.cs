namespace Streaming.Api.Videos;

/// <summary>Limits the requests that wait for segments, so that they leave connections for finished videos and for each other.</summary>
public sealed class WaitingRequests(IOptions<StreamingOptions> options)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Guid, int> _byVideo = [];
    private int _all;

    public bool TryEnter(Guid videoId)
    {
        lock (_gate)
        {
            var (count, max) = (_byVideo.GetValueOrDefault(videoId), options.Value.WaitingRequests);
            if (_all >= max || count >= max / 2)
            {
                return false;
            }

            _byVideo[videoId] = count + 1;
            _all++;
            return true;
        }
    }

    public void Leave(Guid videoId)
    {
        lock (_gate)
        {
            _all--;
            if (--_byVideo[videoId] == 0)
            {
                _byVideo.Remove(videoId);
            }
        }
    }
}
