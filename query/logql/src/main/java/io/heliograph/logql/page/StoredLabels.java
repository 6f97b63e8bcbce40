package io.heliograph.logql.page;

import io.heliograph.promql.series.Labels;

/** The labels of a line before any stage: those of its stream, and its structured metadata. */
public record StoredLabels(Labels stream, Labels metadata) {}
