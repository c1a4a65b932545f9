using System.Buffers.Binary;
using System.Reflection.PortableExecutable;
using System.Runtime.InteropServices;

namespace AppHost.Tests.Deployments;

[Trait("Category", "Containers")]
public sealed class ImageProgramsTests
{
    private const int ElfMachineOffset = 18;

    /// <summary>ReadyToRun code for Linux has its machine type XORed with this value.</summary>
    private const int LinuxReadyToRun = 0x7B79;

    [Fact]
    public async Task Programs_for_another_architecture_contain_no_code_for_this_one()
    {
        var (option, other) = RuntimeInformation.OSArchitecture == Architecture.X64 ? ("arm64", Machine.Arm64) : ("amd64", Machine.Amd64);

        await Scripts.RunAsync(Repository.Root, "bash", ["deploy/build", "--programs", "--arch", option], TimeSpan.FromMinutes(20));

        var published = Repository.PathOf("artifacts/publish");
        var code = Directory
            .EnumerateFiles(published, "*", SearchOption.AllDirectories)
            .Select(file => (File: file, Machine: MachineOf(file)))
            .Where(each => each.Machine is not null)
            .ToList();
        Assert.All(code, each => Assert.Equal(other, each.Machine));
        Assert.All((string[])["libhostfxr.so", "System.Private.CoreLib.dll", "Upload.Api", "VideoPlatform.Backup"], name =>
            Assert.Contains(name, code.Select(each => Path.GetFileName(each.File)))
        );
    }

    /// <returns>The machine that the file's code needs, or <see langword="null"/> if it has no native code.</returns>
    private static Machine? MachineOf(string file)
    {
        var bytes = File.ReadAllBytes(file);
        if (bytes.AsSpan().StartsWith("\u007fELF"u8))
        {
            return BinaryPrimitives.ReadUInt16LittleEndian(bytes.AsSpan(ElfMachineOffset)) switch
            {
                62 => Machine.Amd64,
                183 => Machine.Arm64,
                _ => Machine.Unknown,
            };
        }

        if (Path.GetExtension(file) != ".dll")
        {
            return null;
        }

        PEHeaders headers = new(new MemoryStream(bytes));
        return headers.CorHeader?.ManagedNativeHeaderDirectory.Size > 0 ? headers.CoffHeader.Machine ^ (Machine)LinuxReadyToRun : null;
    }
}
