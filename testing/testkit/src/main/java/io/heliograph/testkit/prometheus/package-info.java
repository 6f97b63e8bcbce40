/**
 * Prometheus's remote write from the sender's side.
 *
 * <p>Starting point: {@link io.heliograph.testkit.prometheus.RemoteWrite}, which encodes series in
 * both versions. {@link io.heliograph.testkit.prometheus.ProtobufMessage} makes messages that no
 * sender should send.
 */
@NullMarked
package io.heliograph.testkit.prometheus;

import org.jspecify.annotations.NullMarked;
