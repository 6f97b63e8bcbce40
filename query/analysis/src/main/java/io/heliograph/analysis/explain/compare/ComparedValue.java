package io.heliograph.analysis.explain.compare;

import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.filter.Field;

/** A value of a field. */
public record ComparedValue(Field field, TypedValue value) {}
