using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store;
using VideoPlatform.Management;

// As in StoreColumns.cs, for the rows of this project.
[module: DapperAot]
[module: TypeHandler(typeof(DateTimeOffset), typeof(TimeColumn))]
[module: TypeHandler(typeof(VideoState), typeof(VideoStateColumn))]
[module: TypeHandler(typeof(Visibility), typeof(VisibilityColumn))]
[module: TypeHandler(typeof(SourceRange), typeof(RangeColumn))]
[module: TypeHandler(typeof(Role), typeof(RoleColumn))]
[module: TypeHandler(typeof(DeliveryState), typeof(DeliveryStateColumn))]

namespace VideoPlatform.Management;

internal sealed class RoleColumn() : ColumnReader<Role>(name => RoleNames.Parse(name) ?? Role.Viewer);

internal sealed class DeliveryStateColumn() : ColumnReader<DeliveryState>(DeliveryLifecycle.Table.Parse);
