namespace Upload.Api.Imports;

/// <summary>The remote server's failure. It has no cause, because the HTTP client's messages can quote addresses and responses.</summary>
/// <param name="message">For the import's owner.</param>
internal sealed class ImportException(string message, bool isPermanent = false) : Exception(message)
{
    public bool IsPermanent => isPermanent;
}
