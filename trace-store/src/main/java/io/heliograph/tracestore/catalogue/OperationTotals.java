package io.heliograph.tracestore.catalogue;

import io.heliograph.tracestore.red.Red;

/** The RED metrics of an operation over a time range. */
public record OperationTotals(Operation operation, Red red) {}
