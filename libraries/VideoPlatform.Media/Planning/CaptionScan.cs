using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>Finds closed captions that <see cref="PictureSamples"/> miss: OBS sends them with only one frame of each caption.</summary>
internal static class CaptionScan
{
    public const int BlockBytes = 1 << 20;

    /// <param name="path">An MP4 or Matroska file, which stores each frame in one piece.</param>
    public static async Task<bool> FindsAnyAsync(string path, CancellationToken ct)
    {
        using var file = File.OpenHandle(path, share: FileShare.ReadWrite, options: FileOptions.SequentialScan);
        var block = new byte[BlockBytes + CaptionUnits.Signature.Length];
        for (var offset = 0L; await RandomAccess.ReadAsync(file, block, offset, ct) is > 0 and var read; offset += BlockBytes)
        {
            if (block.AsSpan(0, read).IndexOf(CaptionUnits.Signature) >= 0)
            {
                return true;
            }
        }

        return false;
    }
}
