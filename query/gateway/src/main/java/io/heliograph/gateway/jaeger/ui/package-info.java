/**
 * The JSON of Jaeger's web page, which Grafana's data source and others use as well.
 *
 * <p>Starting points: {@link io.heliograph.gateway.jaeger.ui.UiPaths}, {@link
 * io.heliograph.gateway.jaeger.ui.MetricPaths}.
 */
@NullMarked
package io.heliograph.gateway.jaeger.ui;

import org.jspecify.annotations.NullMarked;
