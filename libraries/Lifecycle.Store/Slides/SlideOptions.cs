using System.ComponentModel.DataAnnotations;

namespace Lifecycle.Store.Slides;

/// <summary>How workers find and read slides.</summary>
public sealed class SlideOptions
{
    public const string Section = "Slides";

    /// <summary>Whether every new file is searched for slides.</summary>
    public bool NewUploads { get; set; } = true;

    [Required(ErrorMessage = "Slides:TesseractPath must name a program; leave it out for tesseract on the PATH.")]
    public string TesseractPath { get; set; } = "tesseract";

    [Required]
    [RegularExpression(
        @"[a-z_]{3,20}(\+[a-z_]{3,20}){0,7}",
        ErrorMessage = "Slides:Languages must be up to eight of Tesseract's languages, such as eng+deu."
    )]
    public string Languages { get; set; } = "eng+deu+fra+spa";

    /// <summary>The small frames of the longest piece take 44 MB.</summary>
    [Range(10, 600)]
    public int PieceSeconds { get; set; } = 300;
}
