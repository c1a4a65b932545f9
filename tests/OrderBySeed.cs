using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Testing.OrderBySeed))]
[assembly: TestClassOrderer(typeof(Testing.OrderBySeed))]
[assembly: TestMethodOrderer(typeof(Testing.OrderBySeed))]
[assembly: TestCaseOrderer(typeof(Testing.OrderBySeed))]

namespace Testing;

/// <summary>
/// Shuffles classes by the run's seed, and sorts a class's cases by name. xUnit's own order also depends on the path of the assembly, so
/// that a test that fails only after another one would fail only in some clones.
/// </summary>
internal sealed class OrderBySeed : ITestCollectionOrderer, ITestClassOrderer, ITestMethodOrderer, ITestCaseOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        RunOrder.Shuffle(testCollections, collection => collection.TestCollectionDisplayName, RunOrder.Seed);

    public IReadOnlyCollection<TTestClass?> OrderTestClasses<TTestClass>(IReadOnlyCollection<TTestClass?> testClasses)
        where TTestClass : notnull, ITestClass => [.. testClasses.OrderBy(each => each?.TestClassName, StringComparer.Ordinal)];

    public IReadOnlyCollection<TTestMethod?> OrderTestMethods<TTestMethod>(IReadOnlyCollection<TTestMethod?> testMethods)
        where TTestMethod : notnull, ITestMethod => [.. testMethods.OrderBy(method => method?.MethodName, StringComparer.Ordinal)];

    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase => [.. testCases.OrderBy(test => test.TestCaseDisplayName, StringComparer.Ordinal)];
}
