/**
 * The part of the Prometheus HTTP API that shows rules and alerts. The gateway cannot serve it,
 * because the state of running rules is not in the gRPC API.
 *
 * <p>Starting point: {@link io.heliograph.alertingruntime.prometheus.RulePaths}. It runs on
 * Armeria's event loops, and reloads rule files on a virtual thread.
 */
@NullMarked
package io.heliograph.alertingruntime.prometheus;

import org.jspecify.annotations.NullMarked;
