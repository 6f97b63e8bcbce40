/**
 * Decides whether a node, zone or other location is the cause of errors or latency. Anomaly
 * detection and root-cause analysis share this definition. It starts no threads.
 *
 * <p>Starting point: {@link io.heliograph.base.location.LocationComparison}.
 */
@NullMarked
package io.heliograph.base.location;

import org.jspecify.annotations.NullMarked;
