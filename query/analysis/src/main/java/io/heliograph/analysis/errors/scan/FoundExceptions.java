package io.heliograph.analysis.errors.scan;

import java.util.List;
import java.util.Map;

/**
 * The result of a scan. Immutable.
 *
 * @param sightings one per source. They cover the scanned range and may extend beyond it
 * @param samples the samples, keyed by group ID; empty unless the scan requested them
 * @param warnings one sentence for each reason that data is missing
 */
public record FoundExceptions(
    List<Sighting> sightings, Map<String, GroupSample> samples, List<String> warnings) {}
