/**
 * What servers that share one ingest log know of each other. All of it is told through that log.
 *
 * <p>Start reading at {@link io.heliograph.cluster.Lease}: who does what must happen once.
 */
@NullMarked
package io.heliograph.cluster;

import org.jspecify.annotations.NullMarked;
