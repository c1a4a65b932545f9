using System.Reflection;
using Xunit.v3;

[assembly: EndToEnd.Tests.DisarmsFaults]

namespace EndToEnd.Tests;

/// <summary>Removes the fault points that a failed test has left armed. They would make later tests fail too.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class DisarmsFaultsAttribute : BeforeAfterTestAttribute
{
    public override void After(MethodInfo methodUnderTest, IXunitTest test) =>
        Array.ForEach(Directory.GetFiles(Environment.GetEnvironmentVariable(Platform.FaultsVariable)!), File.Delete);
}
