package io.heliograph.templates;

import java.util.SortedMap;

/**
 * A value with some fields, and no others.
 *
 * @param text as it is printed; its fields' values if empty
 */
public record Struct(SortedMap<String, Object> fields, String text) {}
