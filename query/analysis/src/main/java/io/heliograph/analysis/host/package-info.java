/**
 * Hosts and Kubernetes pods: their usage and their services.
 *
 * <p>Starting points: {@link io.heliograph.analysis.host.HostApi} serves the RPCs, and {@code
 * MeasureQueries} defines each measure in PromQL. All reads are ordinary queries, on the call's
 * thread.
 */
@NullMarked
package io.heliograph.analysis.host;

import org.jspecify.annotations.NullMarked;
