package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;

/** An OTLP series with all its labels decoded, as one of several that may collide. */
record Member(SelectedSeries series, MetricMatch metric, SeriesNaming naming) {}
