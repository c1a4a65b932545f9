[assembly: AssemblyFixture(typeof(Servers))]

// Each broadcast needs a worker, two ffmpeg processes and a broadcaster in real time.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
