namespace FaultRun.Histories;

/// <summary>The guest sends no request while a revocation is under way, so each one is either before it or after it.</summary>
internal static class ShareRules
{
    public static IEnumerable<string> NotOpened(IReadOnlyList<Entry> history) =>
        from given in history.OfType<AccessGiven>()
        let uses = history
            .TakeWhile(entry => entry is not AccessRevoked revoked || revoked.Share != given.Share)
            .OfType<AccessUsed>()
            .Where(use => use.Share == given.Share)
            .ToList()
        where uses.Exists(use => use.Status != 200) || !uses.Exists(use => use.Path.Split('/').Contains("segment"))
        select $"{given} gave [{string.Join(", ", uses)}]";

    public static IEnumerable<string> NotEnded(IReadOnlyList<Entry> history) =>
        from uses in SinceRevocation(history).GroupBy(each => (each.Use.Share, each.Use.Path))
        let late = uses.Where(each => each.Seconds > Checker.HiddenWithinSeconds).ToList()
        let served = late.FindAll(each => each.Use.Status < 400)
        where late.Count == 0 || served.Count > 0
        select served.Count > 0
            ? $"{uses.Key.Path} was served {served.Max(each => each.Seconds):0} s after the revocation of {uses.Key.Share}"
            : $"{uses.Key.Path} was not requested after the bound of {uses.Key.Share}";

    /// <summary>Each use of a revoked grant or link. Its seconds are negative if it came before the revocation.</summary>
    public static IEnumerable<(AccessUsed Use, double Seconds)> SinceRevocation(IReadOnlyList<Entry> history) =>
        from revoked in history.OfType<AccessRevoked>()
        join use in history.OfType<AccessUsed>() on revoked.Share equals use.Share
        select (use, use.SentAt - revoked.At);
}
