package io.heliograph.analysis.errors.scan;

import com.google.common.collect.Maps;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.warning.Warning;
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
    List<Sighting> sightings, Map<String, GroupSample> samples, List<Warning> warnings) {

  FoundExceptions named(ServiceNames names) {
    return new FoundExceptions(
        sightings.stream()
            .map(one ->
                new Sighting(
                    one.source().named(names),
                    one.firstUnixNanos(),
                    one.lastUnixNanos(),
                    one.message(),
                    one.wrapperType()))
            .toList(),
        Map.copyOf(Maps.transformValues(samples, sample -> sample.named(names))),
        warnings);
  }
}
