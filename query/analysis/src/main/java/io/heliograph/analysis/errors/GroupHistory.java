package io.heliograph.analysis.errors;

import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.analysis.errors.scan.SourceFilter;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.ErrorVersion;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources and times in which one group was seen. Immutable.
 *
 * @param sightings the sightings, never empty; a source may have several
 */
record GroupHistory(List<Sighting> sightings) {

  private static final int VERSIONS_MAX = 100;

  /** Returns the histories by group ID. */
  static Map<String, GroupHistory> byGroup(Stream<Sighting> sightings) {
    return sightings.collect(
        Collectors.groupingBy(
            sighting -> sighting.source().groupId(),
            Collectors.collectingAndThen(Collectors.toList(), GroupHistory::new)));
  }

  /** Empty if the group was not seen in these sources. */
  Optional<GroupHistory> in(SourceFilter filter) {
    List<Sighting> matching =
        sightings.stream().filter(one -> filter.matches(one.source())).toList();
    return matching.isEmpty() ? Optional.empty() : Optional.of(new GroupHistory(matching));
  }

  Fingerprint fingerprint() {
    return last().source().fingerprint();
  }

  Sighting last() {
    return Collections.max(sightings, Sighting.BY_LAST);
  }

  long firstUnixNanos() {
    return sightings.stream().mapToLong(Sighting::firstUnixNanos).min().orElseThrow();
  }

  /**
   * Whether the deploy's service has the group, and did not have it before. Deploys are detected
   * from spans, so a new version may log an exception before its deploy time.
   */
  boolean isNewSince(Deploy deploy) {
    List<Sighting> serviceSightings =
        sightings.stream()
            .filter(one -> one.source().serviceId().isSelectedBy(deploy.getService()))
            .toList();
    return !serviceSightings.isEmpty()
        && serviceSightings.stream()
            .allMatch(one ->
                one.firstUnixNanos() >= deploy.getTimeUnixNano()
                    || (!deploy.getRollback()
                        && one.source().version().equals(deploy.getVersion())));
  }

  /** The latest sighting that reopens a resolved group; empty for any other status. */
  Optional<Sighting> regression(ErrorGroupState state) {
    if (state.getStatus() != ErrorStatus.ERROR_STATUS_RESOLVED) {
      return Optional.empty();
    }
    return sightings.stream()
        .filter(one -> one.lastUnixNanos() > state.getResolvedUnixNano())
        .filter(one ->
            state.getUnfixedVersionsList().stream()
                .noneMatch(unfixed ->
                    one.source().serviceId().isSelectedBy(unfixed.getService())
                        && unfixed.getVersion().equals(one.source().version())))
        .max(Sighting.BY_LAST);
  }

  /** The state as users see it: a regression shows before {@link ErrorWatch} has stored it. */
  ErrorGroupState current(ErrorGroupState stored) {
    return regression(stored).isEmpty()
        ? stored
        : stored.toBuilder().setStatus(ErrorStatus.ERROR_STATUS_REGRESSED).build();
  }

  /** The versions that were seen last, with the counts of the given occurrences. */
  List<ErrorVersion> versions(List<Occurrence> occurrences) {
    Map<List<String>, Long> counts = new HashMap<>();
    for (Occurrence one : occurrences) {
      counts.merge(
          List.of(one.source().service(), one.source().version()), one.weight(), Long::sum);
    }
    Map<List<String>, Sighting> versions = new HashMap<>();
    for (Sighting one : sightings) {
      versions.merge(List.of(one.source().service(), one.source().version()), one, Sighting::plus);
    }
    return versions.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Sighting.BY_LAST.reversed()))
        .limit(VERSIONS_MAX)
        .map(each -> version(each.getValue(), counts.getOrDefault(each.getKey(), 0L)))
        .sorted(
            Comparator.comparing(ErrorVersion::getService)
                .thenComparingLong(ErrorVersion::getFirstSeenUnixNano))
        .toList();
  }

  private static ErrorVersion version(Sighting sighting, long count) {
    return ErrorVersion.newBuilder()
        .setService(sighting.source().service())
        .setVersion(sighting.source().version())
        .setCount(count)
        .setFirstSeenUnixNano(sighting.firstUnixNanos())
        .setLastSeenUnixNano(sighting.lastUnixNanos())
        .build();
  }
}
