/**
 * The conditions of Kubernetes pods, workloads and nodes. States, root causes and the lists of pods
 * and hosts all take them from here.
 *
 * <p>Starting points: {@link io.heliograph.analysis.kubernetes.ClusterReader} reads them, {@code
 * StatusMetric} lists the metrics, and {@code PodStatus} and {@code WorkloadStatus} have the
 * definitions. Times are Unix nanoseconds. All reads run on the call's thread.
 */
@NullMarked
package io.heliograph.analysis.kubernetes;

import org.jspecify.annotations.NullMarked;
