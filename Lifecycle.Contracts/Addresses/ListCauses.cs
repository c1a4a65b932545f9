namespace Lifecycle.Contracts.Addresses;

/// <summary>Why a line of a list is not taken.</summary>
public static class ListCauses
{
    public const string NoAddress = "It has no valid address.";
    public const string TextBeside = "The text beside the address could be a part of it. Correct it, or put the address in angle brackets.";
    public const string SeveralAddresses = "It has several addresses, which could be those of different people. Keep only one.";
    public const string TooManyCells = "It has more cells than there are headings, so its columns could have shifted.";
    public const string OtherTable = "Its table does not have the chosen column.";
    public const string Parents = "Its table seems to list the parents. To add them, send that table alone.";
    public const string Hidden = "The spreadsheet hides this row.";
}
