package io.heliograph.analysis.cause.sample;

/** The samples of one time range. */
public record RangeSample(SpanSample spans, LogSample logs) {}
