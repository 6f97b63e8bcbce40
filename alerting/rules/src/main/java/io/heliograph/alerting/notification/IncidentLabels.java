package io.heliograph.alerting.notification;

import io.heliograph.promql.series.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The label sets of an incident, one for each affected service, with the silences that match each.
 * Immutable.
 *
 * <p>A silence for one service must not hide the outage of 70 others. So if a database slows {@code
 * cart} and {@code orders}, a silence for {@code service="cart"} covers only that label set, and
 * receivers get the other. A silence covers all label sets if it matches the service that is the
 * cause. The label {@code incident_id} also matches with the ID of any merged incident.
 */
final class IncidentLabels {

  private final SequencedMap<Labels, List<Silence>> silencesByLabels = new LinkedHashMap<>();

  IncidentLabels(IncidentNotice notice, List<Silence> silences) {
    List<Silence> ofCause =
        notice.fault().isOfService()
            ? matching(notice, notice.labels(), silences).toList()
            : List.of();
    for (Labels labels : notice.labelsByService()) {
      silencesByLabels.put(
          labels, Stream.concat(ofCause.stream(), matching(notice, labels, silences)).toList());
    }
  }

  private static Stream<Silence> matching(
      IncidentNotice notice, Labels labels, List<Silence> silences) {
    return notice.ids().stream()
        .map(id -> labels.with(IncidentNotice.ID_LABEL, id))
        .flatMap(one -> silences.stream().filter(silence -> silence.matches(one)));
  }

  /** All label sets, starting with that of the cause. */
  Stream<Labels> all() {
    return silencesByLabels.keySet().stream();
  }

  Stream<Labels> unsilenced(long unixMillis) {
    return all().filter(labels -> covering(labels, unixMillis).isEmpty());
  }

  /** The name of a silence that covers one of the label sets. */
  Optional<String> covering(Labels labels, long unixMillis) {
    return Silences.firstActive(silencesByLabels.getOrDefault(labels, List.of()), unixMillis);
  }

  /** The name of a silence, if all label sets are silenced. */
  Optional<String> coveringAll(long unixMillis) {
    return unsilenced(unixMillis).findAny().isPresent()
        ? Optional.empty()
        : covering(silencesByLabels.firstEntry().getKey(), unixMillis);
  }
}
