/**
 * Hosts and Kubernetes pods: their usage and their services.
 *
 * <p>Starting points: {@link io.heliograph.analysis.host.HostApi} serves the RPCs, {@code
 * HostSource} leads to the PromQL of each measure, and {@code HostTarget} chooses among reporters.
 * {@code PodApi} lists the pods of a service, which {@code ServiceWorkloads} finds. All reads run
 * on the call's thread.
 */
@NullMarked
package io.heliograph.analysis.host;

import org.jspecify.annotations.NullMarked;
