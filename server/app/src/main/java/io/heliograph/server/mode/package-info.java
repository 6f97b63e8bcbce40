/**
 * A server alone with its own log, or one of several on a topic of Kafka.
 *
 * <p>Starting point: {@link io.heliograph.server.mode.Mode}, which hides the difference from the
 * rest of the server.
 */
@NullMarked
package io.heliograph.server.mode;

import org.jspecify.annotations.NullMarked;
