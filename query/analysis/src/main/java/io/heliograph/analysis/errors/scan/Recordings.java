package io.heliograph.analysis.errors.scan;

import java.util.List;

/** Recordings of one group in one source. */
public record Recordings(GroupSource source, List<Recording> list) {}
