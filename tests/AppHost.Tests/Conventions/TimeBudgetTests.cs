namespace AppHost.Tests.Conventions;

public sealed class TimeBudgetTests
{
    [Theory]
    [InlineData(0, 0.99, 0.5, 0.5, 0.5)]
    [InlineData(1, 1.01, 0.7, 0.7, 0.7)]
    [InlineData(2, 1.5, 1.5, 0.7, 0.7)]
    [InlineData(0, 1.3, 1.2, 1.1, 0.1)] // a slower machine
    [InlineData(1, 1.6, 1.1, 1.1, 1.1)]
    [InlineData(0, 2.8, 2.7, 2.6, 2.0)] // a virtual machine on a busy host
    [InlineData(4, 4.1, 4.1, 4.1, 4.1)]
    [InlineData(1, 1.1)]
    public void An_assembly_is_over_its_budget_unless_others_show_that_the_machine_is_slower(int over, params double[] shares) =>
        Assert.Equal(over, shares.Count(share => share > TimeBudgets.Allowed(shares)));
}
