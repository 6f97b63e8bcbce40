/**
 * The deployment modes: a single server with a local log, or a cluster member on a Kafka topic.
 *
 * <p>Starting point: {@link io.heliograph.server.mode.Mode}, which hides the difference from the
 * rest of the server.
 */
@NullMarked
package io.heliograph.server.mode;

import org.jspecify.annotations.NullMarked;
