namespace Lifecycle.Store.Accounts;

/// <summary>Compares email addresses in SQL (ADR 78).</summary>
internal static class AddressSql
{
    /// <summary>
    /// Whether two addresses are one person's. If two accounts have spellings of one address, each spelling is a person of its own, so
    /// that neither gets what is meant for the other.
    /// </summary>
    /// <param name="column">Qualified by its table.</param>
    /// <param name="value">A parameter, or a qualified column.</param>
    public static string Same(string column, string value) =>
        $"""
            (mailbox_of({column}) = mailbox_of({value}) and (lower({column}) = lower({value})
                or (select count(*) from users twin where mailbox_of(twin.email) = mailbox_of({value})) < 2))
            """;

    /// <summary>Ends the offers to the address that account $1 gives up, if an account with another spelling would get them then.</summary>
    public const string WithdrawTwinOffers = """
        delete from offers o using users u where u.id = $1 and lower(o.email) = lower(u.email)
            and exists (select from users twin where mailbox_of(twin.email) = mailbox_of(u.email) and twin.id <> u.id)
        """;

    /// <summary>Whether the address in the column contains a part, or is it in another spelling.</summary>
    public static string Matches(string column, string part) =>
        $"(strpos(lower({column}), lower({part})) > 0 or (strpos({part}, '@') > 0 and mailbox_of({column}) = mailbox_of({part})))";
}
