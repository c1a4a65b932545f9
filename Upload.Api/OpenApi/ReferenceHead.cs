namespace Upload.Api.OpenApi;

/// <summary>Corrects what axe finds in Scalar's page.</summary>
internal static class ReferenceHead
{
    public const string Html = """
        <style>
          body.light-mode, body .light-mode {
            --scalar-color-2: #555; --scalar-color-3: #626262; --scalar-color-accent: #0052b3; --scalar-color-blue: #0052b3;
            --scalar-color-green: #066644; --scalar-color-orange: #a03a00; --scalar-color-red: #b3261e; --scalar-color-yellow: #775500;
          }
          body.dark-mode, body .dark-mode { --scalar-color-3: #9c9c9c; --scalar-color-red: #ff8a80; }
          #app .response-card-footer { flex-shrink: 0; max-height: none; overflow: visible; overflow-wrap: anywhere; }
        </style>
        <script>
          document.documentElement.lang = 'en';
          // What scrolls takes the focus, and needs a role for that. A group will not do, and regions would need names of their own.
          const scrolling = '[aria-label^="Code sample"][tabindex="0"], .operation-request-bar-path';
          new MutationObserver(() => {
            for (const each of document.querySelectorAll(scrolling)) each.role = 'article';
          }).observe(document, { childList: true, subtree: true });
        </script>
        """;
}
