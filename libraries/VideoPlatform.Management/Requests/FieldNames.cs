namespace VideoPlatform.Management.Requests;

/// <summary>Compares the names that clients send, and reports those that had no effect.</summary>
public static class FieldNames
{
    /// <summary>Together about 1 kB. The gateway's buffer for all headers of a response has 4 kB.</summary>
    private const int MaxNames = 16,
        MaxChars = 64;

    private const string More = "...";

    /// <summary>Returns what all spellings of a name share: <c>output_format</c>, <c>outputFormat</c>, <c>Output-Format</c>.</summary>
    public static string KeyOf(string name) => name.Trim().Replace("_", "").Replace("-", "").ToLowerInvariant();

    /// <summary>Adds a name to the response's <see cref="Headers.IgnoredFields"/>.</summary>
    public static void ReportIgnored(this HttpResponse response, string name)
    {
        var listed = response.Headers[Headers.IgnoredFields].ToString();
        var count = listed.AsSpan().Count(',') + 1;
        if (count <= MaxNames)
        {
            var names = listed.Split(", ", StringSplitOptions.RemoveEmptyEntries).Union([count < MaxNames ? Escape(name) : More]);
            response.Headers[Headers.IgnoredFields] = string.Join(", ", names);
        }
    }

    /// <summary>Percent-encodes and shortens a client's text.</summary>
    internal static string Escape(string name)
    {
        var escaped = "";
        foreach (var rune in name.EnumerateRunes())
        {
            var next = Uri.EscapeDataString(rune.ToString());
            if (escaped.Length + next.Length > MaxChars)
            {
                return escaped + More;
            }

            escaped += next;
        }

        return escaped.Length > 0 ? escaped : "%22%22";
    }
}
