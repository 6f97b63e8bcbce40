package io.heliograph.receiver.routing;

import io.heliograph.ingestlog.IngestFrame;

/**
 * A frame and the number of the shard that receives it.
 *
 * @param isPartial whether the frame has only some of the items of the original frame
 */
record RoutedFrame(int shard, IngestFrame frame, boolean isPartial) {}
