using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Store;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Videos;

// The types that members of mapped rows can have, beside numbers, texts, arrays and enums that are stored by their names.
[module: DapperAot]
[module: TypeHandler(typeof(DateTimeOffset), typeof(TimeColumn))]
[module: TypeHandler(typeof(VideoState), typeof(VideoStateColumn))]
[module: TypeHandler(typeof(JobState), typeof(JobStateColumn))]
[module: TypeHandler(typeof(JobKind), typeof(JobKindColumn))]
[module: TypeHandler(typeof(TaskKind), typeof(TaskKindColumn))]
[module: TypeHandler(typeof(TaskState), typeof(TaskStateColumn))]
[module: TypeHandler(typeof(EditKind), typeof(EditKindColumn))]
[module: TypeHandler(typeof(Visibility), typeof(VisibilityColumn))]
[module: TypeHandler(typeof(StreamStatus), typeof(StreamStatusColumn))]
[module: TypeHandler(typeof(WorkflowState), typeof(WorkflowStateColumn))]
[module: TypeHandler(typeof(LiveSessionState), typeof(SessionStateColumn))]
[module: TypeHandler(typeof(SourceRange), typeof(RangeColumn))]
[module: TypeHandler(typeof(AccessResource), typeof(ResourceColumn))]
[module: TypeHandler(typeof(Takedown), typeof(TakedownColumn))]
[module: TypeHandler(typeof(ServedVersion), typeof(ServedColumn))]
[module: TypeHandler(typeof(AudioCorrection), typeof(CorrectionColumn))]
[module: TypeHandler(typeof(IReadOnlyList<VideoFile>), typeof(FilesColumn))]
[module: TypeHandler(typeof(IReadOnlyList<CaptionTrack>), typeof(TracksColumn))]
[module: TypeHandler(typeof(IReadOnlyList<AudioRendition>), typeof(DescribedColumn))]
[module: TypeHandler(typeof(StoredObject), typeof(ObjectColumn))]
[module: TypeHandler(typeof(Catalogue), typeof(CatalogueColumn))]
[module: TypeHandler(typeof(IReadOnlyList<IngestEndpoint>), typeof(EndpointsColumn))]
[module: TypeHandler(typeof(IReadOnlyDictionary<string, string>), typeof(MetadataColumn))]

namespace Lifecycle.Store;

public sealed class TimeColumn() : ColumnReader<DateTimeOffset>((row, column) => row.GetFieldValue<DateTimeOffset>(column));

public sealed class VideoStateColumn() : ColumnReader<VideoState>(VideoLifecycle.Table.Parse);

internal sealed class JobStateColumn() : ColumnReader<JobState>(JobLifecycle.Table.Parse);

internal sealed class JobKindColumn() : ColumnReader<JobKind>(JobKind.Of);

internal sealed class TaskKindColumn() : ColumnReader<TaskKind>(TaskLifecycle.ParseKind);

internal sealed class TaskStateColumn() : ColumnReader<TaskState>(TaskLifecycle.Table.Parse);

internal sealed class EditKindColumn() : ColumnReader<EditKind>(EditKinds.Of);

public sealed class VisibilityColumn() : ColumnReader<Visibility>(VisibilityNames.Of);

internal sealed class StreamStatusColumn() : ColumnReader<StreamStatus>(StreamLifecycle.Table.Parse);

internal sealed class WorkflowStateColumn() : ColumnReader<WorkflowState>(ProvisionWorkflow.Table.Parse);

internal sealed class SessionStateColumn() : ColumnReader<LiveSessionState>(LiveSessionLifecycle.Table.Parse);

public sealed class RangeColumn() : ColumnReader<SourceRange>(ServedRange.Read);

internal sealed class ResourceColumn() : ColumnReader<AccessResource>(AccessSql.Read);

internal sealed class TakedownColumn() : ColumnReader<Takedown>(Takedown.Read);

internal sealed class ServedColumn() : ColumnReader<ServedVersion>(ServedVersion.Read);

internal sealed class CorrectionColumn() : ColumnReader<AudioCorrection>(AudioCorrection.Parse);

internal sealed class FilesColumn() : ColumnReader<IReadOnlyList<VideoFile>>(VideoFile.Read);

internal sealed class TracksColumn() : ColumnReader<IReadOnlyList<CaptionTrack>>(CaptionRows.ReadTracks);

internal sealed class DescribedColumn() : ColumnReader<IReadOnlyList<AudioRendition>>(DescribedTracks.Read);

internal sealed class ObjectColumn()
    : ColumnReader<StoredObject>(json => JsonSerializer.Deserialize(json, MediaJson.Default.StoredObject)!);

internal sealed class CatalogueColumn() : ColumnReader<Catalogue>(json => JsonSerializer.Deserialize(json, MediaJson.Default.Catalogue)!);

internal sealed class EndpointsColumn()
    : ColumnReader<IReadOnlyList<IngestEndpoint>>(json =>
        JsonSerializer.Deserialize(json, StreamJson.Default.IReadOnlyListIngestEndpoint)!
    );

internal sealed class MetadataColumn()
    : ColumnReader<IReadOnlyDictionary<string, string>>(json =>
        JsonSerializer.Deserialize(json, StreamJson.Default.IReadOnlyDictionaryStringString)!
    );
