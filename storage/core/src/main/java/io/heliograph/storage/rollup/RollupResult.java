package io.heliograph.storage.rollup;

import io.heliograph.base.warning.Warning;
import java.util.List;
import java.util.SortedMap;

/**
 * The summaries of a query.
 *
 * @param steps by step number; a step without rows may be missing
 * @param warnings the reasons why rows are missing; empty if the result is complete
 */
public record RollupResult<S>(SortedMap<Integer, S> steps, List<Warning> warnings) {}
