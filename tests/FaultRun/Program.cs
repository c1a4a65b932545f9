using FaultRun;

if (args is ["record", var number, var file] && int.TryParse(number, out var seed))
{
    await SeededRun.RecordAsync(seed, Path.GetFullPath("scripts/cluster/cluster"), file);
}
else if (args is not ["check", _])
{
    await Console.Error.WriteLineAsync(
        """
        FaultRun record SEED HISTORY   runs one seed on the installed test cluster, from the repository's root, and checks it
        FaultRun check HISTORY         checks a recorded history
        """
    );
    return 2;
}

var history = History.Read(args[^1]);
var violations = Checker.Check(history);
Console.WriteLine(Coverage.Describe(history));
foreach (var violation in violations)
{
    Console.WriteLine($"{violation.Rule}: {violation.Detail}");
}

Console.WriteLine($"{violations.Count} violations");
return violations.Count == 0 ? 0 : 1;
