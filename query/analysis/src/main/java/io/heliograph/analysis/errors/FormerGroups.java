package io.heliograph.analysis.errors;

import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps the groups of earlier rules to their successors: the current groups of their exceptions. See
 * docs/internals/error-groups.md. Immutable.
 */
final class FormerGroups {

  /** The number of the current rules, as in {@link ErrorGroupState#getGroupingVersion}. */
  static final int CURRENT_RULES = 3;

  /** Each heir takes a document. */
  private static final int HEIRS_MAX = 100;

  private static final Comparator<GroupHistory> OLDEST_FIRST =
      Comparator.comparingLong(GroupHistory::firstUnixNanos).thenComparing(FormerGroups::idOf);

  /** An ID can name different exceptions in different versions of the rules. */
  private record FormerId(int version, String id) {}

  private final Map<FormerId, List<Sighting>> byFormerId = new HashMap<>();

  FormerGroups(Collection<GroupHistory> histories) {
    List<Sighting> sightings =
        histories.stream().flatMap(history -> history.sightings().stream()).toList();
    for (Sighting one : sightings) {
      formerIds(one).forEach(id -> byFormerId.computeIfAbsent(id, _ -> new ArrayList<>()).add(one));
    }
  }

  private static Stream<FormerId> formerIds(Sighting sighting) {
    List<String> ids = sighting.source().fingerprint().earlierIds();
    return IntStream.range(0, ids.size())
        .mapToObj(version -> new FormerId(version, ids.get(version)));
  }

  /** Whether a user has set the status under earlier rules, and it has not been passed on. */
  static boolean isPending(ErrorGroupState state) {
    return state.getGroupingVersion() < CURRENT_RULES && state.getChangedUnixNano() != 0;
  }

  /** Whether a group's former group has a status to pass on, or has already alerted for it. */
  static boolean mayBeKnown(GroupHistory history, Map<String, ErrorGroupState> states) {
    return history.sightings().stream()
        .anyMatch(one ->
            formerIds(one)
                .anyMatch(id -> {
                  ErrorGroupState former = states.get(id.id);
                  return former != null
                      && former.getGroupingVersion() == id.version
                      && (isPending(former)
                          || one.firstUnixNanos() <= former.getAlert().getStartUnixNano());
                }));
  }

  /** The latest earlier version in which a group has this ID; 0 if there is none. */
  int versionOf(String formerId) {
    int version = CURRENT_RULES - 1;
    while (version > 0 && history(version, formerId).isEmpty()) {
      version--;
    }
    return version;
  }

  /** The sightings of a former group; empty if it has none. */
  Optional<GroupHistory> history(int version, String formerId) {
    return Optional.ofNullable(byFormerId.get(new FormerId(version, formerId)))
        .map(GroupHistory::new);
  }

  /** The successors of a former group, the oldest first, each with that group's sightings only. */
  List<GroupHistory> successors(String formerId) {
    return successors(versionOf(formerId), formerId);
  }

  private List<GroupHistory> successors(int version, String formerId) {
    return GroupHistory.byGroup(
            byFormerId.getOrDefault(new FormerId(version, formerId), List.of()).stream())
        .values()
        .stream()
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /** The states that groups inherit, by group ID. A later change of a group's own status wins. */
  Map<String, ErrorGroupState> inherited(Map<String, ErrorGroupState> stored) {
    Map<String, ErrorGroupState> inherited = new HashMap<>();
    stored.entrySet().stream()
        .filter(each -> isPending(each.getValue()))
        .sorted(Map.Entry.comparingByKey())
        .forEach(each -> {
          for (GroupHistory heir : heirs(each.getKey(), each.getValue())) {
            String id = idOf(heir);
            ErrorGroupState own =
                inherited.getOrDefault(
                    id, stored.getOrDefault(id, ErrorGroupState.getDefaultInstance()));
            if (own.getChangedUnixNano() < each.getValue().getChangedUnixNano()) {
              inherited.put(id, passedOn(each.getValue(), heir));
            }
          }
        });
    return inherited;
  }

  /*
   * A user cannot have meant a fault that first occurred after the status was set. The oldest
   * successor inherits in any case, because the exceptions of that time may have expired.
   */
  private List<GroupHistory> heirs(String formerId, ErrorGroupState state) {
    List<GroupHistory> all = successors(state.getGroupingVersion(), formerId);
    long seen =
        all.stream().filter(it -> it.firstUnixNanos() <= state.getChangedUnixNano()).count();
    return all.stream().limit(Math.clamp(seen, 1, HEIRS_MAX)).toList();
  }

  /* Of a regressed group's successors, only those that occurred again are regressed. */
  private static ErrorGroupState passedOn(ErrorGroupState state, GroupHistory heir) {
    ErrorGroupState.Builder passed =
        state.toBuilder().clearAlert().setGroupingVersion(CURRENT_RULES);
    return state.getStatus() == ErrorStatus.ERROR_STATUS_REGRESSED
        ? heir.current(passed.setStatus(ErrorStatus.ERROR_STATUS_RESOLVED).build())
        : passed.build();
  }

  static String idOf(GroupHistory history) {
    return history.fingerprint().id();
  }
}
