namespace VideoPlatform.Captions;

/// <summary>Builds the text of one cue. All text passes here, so every cue is valid WebVTT and has no tags but i, b, u and v.</summary>
/// <param name="line">Named if the cue is too long.</param>
public sealed class CueText(int line)
{
    internal const int MaxChars = 10_000;

    private readonly StringBuilder _text = new();
    private readonly List<string> _wanted = [];
    private readonly List<string> _open = [];
    private string _space = "";
    private int _chars;

    internal bool IsEmpty => _chars == 0;

    internal bool IsAtTop { get; set; }

    /// <summary>Whether what follows in an ASS line is the outline of a shape.</summary>
    internal bool IsDrawing { get; set; }

    /// <exception cref="CaptionFormatException">The cue becomes too long.</exception>
    public CueText Append(string plain)
    {
        foreach (var each in plain)
        {
            if (char.IsWhiteSpace(each) && each is not ('\u00A0' or '\u202F' or '\u3000'))
            {
                _space = each == '\n' || _space == "\n" ? "\n" : " ";
            }
            else if (!char.IsControl(each))
            {
                WriteTags(IsEmpty ? "" : _space);
                _ = each is '&' or '<' or '>' ? _text.Append(Escape($"{each}")) : _text.Append(each);
                (_space, _chars) = ("", _chars < MaxChars ? _chars + 1 : throw TooLong());
            }
        }

        return this;
    }

    public Cue Complete(Cue times)
    {
        _wanted.Clear();
        WriteTags("");
        return times with { Text = _text.ToString(), Settings = IsAtTop ? "line:0" : times.Settings };
    }

    internal CaptionFormatException TooLong() => new(line, $"The cue has more than {MaxChars:N0} characters. Split it.");

    internal void SetStyle(string tag, bool isOn)
    {
        if (!isOn)
        {
            _wanted.Remove(tag);
        }
        else if (!_wanted.Contains(tag))
        {
            _wanted.Add(tag);
        }
    }

    internal void SetVoice(string name)
    {
        _wanted.RemoveAll(tag => tag[0] == 'v');

        // Hyphens before the closing bracket would make an arrow.
        if (string.Concat(name.Where(each => !char.IsControl(each))).Trim().Trim('-', ' ') is { Length: > 0 } voice)
        {
            _wanted.Insert(0, $"v {Escape(voice)}");
        }
    }

    private static string Escape(string text) => text.Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;");

    /// <summary>Tags are written only before text, so none is empty or closed out of order.</summary>
    private void WriteTags(string space)
    {
        var same = 0;
        while (same < Math.Min(_open.Count, _wanted.Count) && _open[same] == _wanted[same])
        {
            _open[same] = _wanted[same]; // the next comparison is by reference
            same++;
        }

        for (; _open.Count > same; _open.RemoveAt(_open.Count - 1))
        {
            _text.Append("</").Append(_open[^1][0]).Append('>');
        }

        _text.Append(space);
        for (; same < _wanted.Count; same++)
        {
            _open.Add(_wanted[same]);
            _text.Append('<').Append(_wanted[same]).Append('>');
        }
    }
}
