/**
 * The Prometheus HTTP API: queries, samples and health.
 *
 * <p>Starting point: {@link io.heliograph.gateway.prometheus.PrometheusPaths}, the route table.
 */
@NullMarked
package io.heliograph.gateway.prometheus;

import org.jspecify.annotations.NullMarked;
