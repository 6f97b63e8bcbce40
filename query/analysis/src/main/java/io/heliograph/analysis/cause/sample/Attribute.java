package io.heliograph.analysis.cause.sample;

/** An attribute of a span or of its resource, with the value as text. */
public record Attribute(boolean isResource, String key, String value) {}
