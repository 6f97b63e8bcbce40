/**
 * The client side of Prometheus remote write.
 *
 * <p>Start with {@link io.heliograph.testkit.prometheus.RemoteWrite}, which encodes series in both
 * protocol versions. {@link io.heliograph.testkit.prometheus.ProtobufMessage} can build invalid
 * messages.
 */
@NullMarked
package io.heliograph.testkit.prometheus;

import org.jspecify.annotations.NullMarked;
