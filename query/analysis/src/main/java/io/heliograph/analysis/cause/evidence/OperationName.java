package io.heliograph.analysis.cause.evidence;

/** The spans of a service that have the same name. */
record OperationName(String service, String name) {}
