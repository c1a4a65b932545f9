using Screen = System.Collections.Generic.SortedList<int, (char Letter, bool IsItalic)>;

namespace VideoPlatform.Captions;

/// <summary>Follows the screen of one CEA-608 channel, and makes a cue of each caption. In roll-up mode, each line is one.</summary>
internal sealed class Cea608Channel
{
    /// <summary>A television has 32, but some encoders send longer lines.</summary>
    private const int Columns = 64;

    /// <summary>Milliseconds for a caption that a burst of data shows and removes at one time.</summary>
    private const int BurstLength = 2000;

    /// <summary>Milliseconds for which text stays after its last change. OBS erases a caption only by sending the next.</summary>
    private const int MaxLength = 30_000;

    private const string NotAscii = "*\\^_`{|}~\u007F";
    private const string Instead = "áéíóúç÷Ññ█";
    private const string Special = "®°½¿™¢£♪à èâêîôû";
    private const string Extended = "ÁÉÓÚÜü‘¡*'—©℠•“”ÀÂÇÈÊËëÎÏïÔÙùÛ«»ÃãÍÌìÒòÕõ{}\\^_|~ÄäÖöß¥¤│ÅåØø┌┐└┘";

    private static readonly int[] _rows = [11, 11, 1, 2, 3, 4, 12, 13, 14, 15, 5, 6, 7, 8, 9, 10];

    private readonly List<Cue> _cues = [];
    private Screen _shown = [];
    private Screen _hidden = [];
    private Mode _mode;
    private int _row = 15;
    private int _column;
    private bool _isItalic;
    private bool _hasLineEnded;
    private int _shownSince;
    private int _writtenAt;
    private int _bytes;

    private enum Mode
    {
        RollUp,
        PopOn,
        PaintOn,

        /// <summary>Pages of other text, which are no captions.</summary>
        Text,
    }

    private Screen Written => _mode == Mode.PopOn ? _hidden : _shown;

    private int Cursor => ((_mode == Mode.RollUp ? 0 : _row) * Columns) + _column;

    public void Write(int time, int code)
    {
        if (code >= ' ')
        {
            Put(time, NotAscii.IndexOf((char)code) is >= 0 and var index ? Instead[index] : (char)code);
        }
    }

    /// <param name="first">As for the first channel of a field.</param>
    public void Control(int time, int first, int second)
    {
        switch (first, second)
        {
            case (0x14 or 0x15, >= 0x20 and < 0x30):
                Command(time, second);
                break;
            case (_, _) when _mode == Mode.Text:
                break;
            case (_, >= 0x40): // preamble address code
                _row = _rows[((first & 7) << 1) | ((second >> 5) & 1)];
                _column = (second & 0x10) == 0 ? 0 : 2 * (second & 0x0E);
                _isItalic = (second & 0x1E) == 0x0E;
                break;
            case (0x11, >= 0x30):
                Put(time, Special[second - 0x30]);
                break;
            case (0x11, >= 0x20): // a change of style takes a space
                Put(time, ' ');
                _isItalic = second >= 0x2E;
                break;
            case (0x12 or 0x13, >= 0x20): // replaces the plain letter that older decoders show
                Backspace();
                Put(time, Extended[((first & 1) * 32) + second - 0x20]);
                break;
            case (0x17, >= 0x21 and <= 0x23): // tab
                _column = Math.Min(Columns - 1, _column + second - 0x20);
                break;
        }
    }

    public IReadOnlyList<Cue> Complete(int time)
    {
        Erase(Math.Max(time, _shownSince + BurstLength));
        return RollingCues.Unroll(_cues);
    }

    private void Command(int time, int code)
    {
        switch (code)
        {
            case 0x20:
                _mode = Mode.PopOn;
                break;
            case 0x21 when _mode != Mode.Text:
                Backspace();
                break;
            case 0x24 when _mode == Mode.PopOn: // delete to the end of the row
                for (var cell = Cursor; cell < (_row + 1) * Columns; cell++)
                {
                    _hidden.Remove(cell);
                }

                break;
            case >= 0x25 and <= 0x27 when _mode != Mode.RollUp:
            case 0x2D when _mode == Mode.RollUp: // carriage return
                (_mode, _hasLineEnded, _column, _isItalic) = (Mode.RollUp, true, 0, false);
                break;
            case 0x29:
                _mode = Mode.PaintOn;
                break;
            case 0x2A or 0x2B:
                _mode = Mode.Text;
                break;
            case 0x2C:
                Erase(time);
                break;
            case 0x2E:
                _hidden.Clear();
                break;
            case 0x2F: // end of caption
                Erase(time);
                (_shown, _hidden, _mode, _column) = (_hidden, _shown, Mode.PopOn, 0);
                break;
        }
    }

    private void Backspace()
    {
        _column = Math.Max(0, _column - 1);
        Written.Remove(Cursor);
    }

    private void Put(int time, char letter)
    {
        if (_mode == Mode.Text)
        {
            return;
        }

        if (_mode != Mode.PopOn && (_hasLineEnded || _shown.Count == 0 || _shown.ContainsKey(Cursor)))
        {
            Erase(time);
        }

        _writtenAt = _mode == Mode.PopOn ? _writtenAt : time;
        Written[Cursor] = (letter, _isItalic);
        _column = Math.Min(Columns - 1, _column + 1);
    }

    /// <summary>Ends the cue of what is shown.</summary>
    private void Erase(int time)
    {
        CueText text = new(1);
        var before = 0;
        foreach (var (cell, (letter, isItalic)) in _shown)
        {
            text.Append(cell / Columns != before / Columns ? "\n" : "").Append(cell > before + 1 ? " " : "");
            text.SetStyle("i", isItalic);
            text.Append($"{letter}");
            before = cell;
        }

        if (!text.IsEmpty)
        {
            var end = time > _shownSince ? Math.Min(time, Math.Max(_shownSince, _writtenAt) + MaxLength) : time + BurstLength;
            _cues.Add(text.Complete(new(_shownSince, end, "")));
            _bytes += WebVtt.BytesPerCue + _cues[^1].Text.Length;
        }

        _shown.Clear();
        (_shownSince, _hasLineEnded) = (time, false);
        if (_bytes > CaptionTrack.MaxFileBytes)
        {
            throw CaptionFormatException.TrackTooLarge();
        }
    }
}
