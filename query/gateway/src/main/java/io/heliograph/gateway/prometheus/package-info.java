/**
 * Everything that Prometheus's clients ask: queries, rules, alerts, samples and health.
 *
 * <p>Starting point: {@link io.heliograph.gateway.prometheus.PrometheusPaths}, the table of paths.
 */
@NullMarked
package io.heliograph.gateway.prometheus;

import org.jspecify.annotations.NullMarked;
