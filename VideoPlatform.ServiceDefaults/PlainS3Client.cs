using Amazon.Runtime;
using Amazon.Runtime.Internal;
using Amazon.S3;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Omits the query parameter <c>x-id</c>, with which the SDK names the operation. Some S3 servers refuse it.</summary>
internal sealed class PlainS3Client : AmazonS3Client
{
    public PlainS3Client(AmazonS3Config config)
        : base(config) { }

    public PlainS3Client(AWSCredentials keys, AmazonS3Config config)
        : base(keys, config) { }

    protected override void CustomizeRuntimePipeline(RuntimePipeline pipeline)
    {
        base.CustomizeRuntimePipeline(pipeline);
        pipeline.AddHandlerBefore<Signer>(new WithoutOperationName());
    }

    private sealed class WithoutOperationName : PipelineHandler
    {
        public override Task<T> InvokeAsync<T>(IExecutionContext executionContext)
        {
            executionContext.RequestContext.Request.SubResources.Remove("x-id");
            return base.InvokeAsync<T>(executionContext);
        }
    }
}
