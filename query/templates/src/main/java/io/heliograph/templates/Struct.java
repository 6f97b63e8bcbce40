package io.heliograph.templates;

import java.util.SortedMap;

/**
 * A value with a fixed set of fields.
 *
 * @param text the printed form; if empty, the field values are printed
 */
public record Struct(SortedMap<String, Object> fields, String text) {}
