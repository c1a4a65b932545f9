[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("AppHost.Tests")]
