using System.Globalization;
using System.Text.RegularExpressions;

namespace VideoPlatform.ServiceDefaults.Languages;

/// <summary>Reads the C expression by which a PO file chooses the plural form for a count, such as <c>n != 1</c>.</summary>
public static partial class PluralRule
{
    private static readonly Dictionary<string, (int Precedence, Func<long, long, long> Apply)> _operators = new(StringComparer.Ordinal)
    {
        ["||"] = (1, (a, b) => a != 0 || b != 0 ? 1 : 0),
        ["&&"] = (2, (a, b) => a != 0 && b != 0 ? 1 : 0),
        ["=="] = (3, (a, b) => a == b ? 1 : 0),
        ["!="] = (3, (a, b) => a != b ? 1 : 0),
        ["<"] = (4, (a, b) => a < b ? 1 : 0),
        [">"] = (4, (a, b) => a > b ? 1 : 0),
        ["<="] = (4, (a, b) => a <= b ? 1 : 0),
        [">="] = (4, (a, b) => a >= b ? 1 : 0),
        ["%"] = (5, (a, b) => b == 0 ? 0 : a % b),
    };

    /// <exception cref="FormatException">The expression cannot be read.</exception>
    public static Func<long, long> Parse(string expression)
    {
        const string End = "";
        Queue<string> tokens = new([.. Token().Matches(expression).Select(token => token.Value), End]);
        return Until(End);

        Func<long, long> Until(string closing)
        {
            var first = Binary(0);
            var next = tokens.Dequeue();
            if (next != "?")
            {
                return next == closing ? first : throw Unreadable();
            }

            var (then, otherwise) = (Until(":"), Until(closing));
            return n => first(n) != 0 ? then(n) : otherwise(n);
        }

        Func<long, long> Binary(int above)
        {
            var result = tokens.Dequeue() switch
            {
                "(" => Until(")"),
                "n" => n => n,
                var digits when long.TryParse(digits, CultureInfo.InvariantCulture, out var number) => _ => number,
                _ => throw Unreadable(),
            };
            while (_operators.TryGetValue(tokens.Peek(), out var next) && next.Precedence > above)
            {
                tokens.Dequeue();
                var (left, right) = (result, Binary(next.Precedence));
                result = n => next.Apply(left(n), right(n));
            }

            return result;
        }

        FormatException Unreadable() => new($"The plural rule '{expression}' must be an expression such as (n != 1).");
    }

    [GeneratedRegex(@"[0-9]+|[=!<>]=|&&|\|\||\S", RegexOptions.None, 1000)]
    private static partial Regex Token();
}
