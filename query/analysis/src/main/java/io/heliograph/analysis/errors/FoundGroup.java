package io.heliograph.analysis.errors;

import com.google.common.collect.Streams;
import com.google.common.math.LongMath;
import com.google.common.primitives.Longs;
import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorOccurrence;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.storage.search.TimeRange;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An error group in the result of a query. Immutable.
 *
 * @param history the group's history in the requested sources
 * @param count the number of stored occurrences
 * @param weightedCount the same with sampling weights
 */
record FoundGroup(
    MergedGroup members,
    GroupHistory history,
    List<Occurrence> occurrences,
    long count,
    long weightedCount,
    ErrorGroupState state,
    Optional<Deploy> newSince) {

  static final Comparator<FoundGroup> MOST_FREQUENT_FIRST =
      Comparator.comparingLong(FoundGroup::weightedCount).reversed().thenComparing(FoundGroup::id);

  private static final int EXAMPLES = 10;

  /** The steps of a trend. The last one may end after the range. */
  record Trend(TimeRange range, int steps) {

    long stepNanos() {
      long nanos = range.endUnixNanos() - range.startUnixNanos();
      return Math.max(1, LongMath.divide(nanos, steps, RoundingMode.CEILING));
    }

    List<Long> of(List<Occurrence> occurrences) {
      long[] counts = new long[steps];
      occurrences.forEach(one -> counts[stepOf(one)] += one.weight());
      return Longs.asList(counts);
    }

    /** Like {@link #of}, with sampling weights; empty if no span was sampled. */
    List<Double> weighted(List<Occurrence> occurrences) {
      if (occurrences.stream().allMatch(one -> one.recording().samplingWeight() <= 1)) {
        return List.of();
      }
      double[] counts = new double[steps];
      for (Occurrence one : occurrences) {
        counts[stepOf(one)] += one.extrapolated();
      }
      // Rounded, so that the result does not depend on the order of the sum.
      return Arrays.stream(counts).map(Math::rint).boxed().toList();
    }

    private int stepOf(Occurrence one) {
      return (int) ((one.unixNanos() - range.startUnixNanos()) / stepNanos());
    }
  }

  String id() {
    return members.id();
  }

  /**
   * Whether a member's ID, former IDs, types, message or frames contain the text, ignoring case.
   */
  boolean contains(String text) {
    String lowerCaseText = text.toLowerCase(Locale.ROOT);
    return text.isEmpty()
        || Stream.concat(members.memberIds().stream(), memberHistories().flatMap(FoundGroup::texts))
            .anyMatch(part -> part.toLowerCase(Locale.ROOT).contains(lowerCaseText));
  }

  private static Stream<String> texts(GroupHistory member) {
    Sighting last = member.last();
    Fingerprint fingerprint = member.fingerprint();
    return Streams.concat(
        Stream.of(fingerprint.type(), last.wrapperType(), last.message()),
        fingerprint.frames().stream(),
        member.sightings().stream()
            .flatMap(one -> one.source().fingerprint().earlierIds().stream()),
        // Each wrapper of a Go error has its own sighting.
        fingerprint.cause().isEmpty()
            ? Stream.empty()
            : member.sightings().stream().map(Sighting::message));
  }

  /** The history of a member or, if it has none, that of the first member that has one. */
  GroupHistory historyOf(String memberId) {
    return memberHistories()
        .filter(member -> member.fingerprint().id().equals(memberId))
        .findFirst()
        .orElseGet(() -> memberHistories().findFirst().orElseThrow());
  }

  private Stream<GroupHistory> memberHistories() {
    Map<String, GroupHistory> byId = GroupHistory.byGroup(history.sightings().stream());
    return members.memberIds().stream().map(byId::get).filter(Objects::nonNull);
  }

  /** Whether it has regressed, or is open and either new or rising. */
  boolean hasChanged(Rises rises) {
    return state.getStatus() == ErrorStatus.ERROR_STATUS_REGRESSED
        || (state.getStatus() == ErrorStatus.ERROR_STATUS_OPEN
            && (newSince.isPresent() || rises.since(this) != 0));
  }

  ErrorGroup toMessage(Trend trend) {
    GroupHistory title = historyOf(id());
    Sighting last = title.last();
    ErrorGroup.Builder group =
        ErrorGroup.newBuilder()
            .setId(id())
            .addAllMemberIds(members.mergedIds())
            .setType(title.fingerprint().type())
            .setMessage(last.message())
            .setWrapperType(last.wrapperType())
            .addAllFrames(title.fingerprint().frames())
            .setCount(count)
            .setWeightedCount(weightedCount > count ? weightedCount : 0)
            .setEstimated(occurrences.stream().anyMatch(one -> one.level() > 0))
            .addAllTrend(trend.of(occurrences))
            .addAllWeightedTrend(trend.weighted(occurrences))
            .setFirstSeenUnixNano(history.firstUnixNanos())
            .setLastSeenUnixNano(history.last().lastUnixNanos())
            .addAllVersions(history.versions(occurrences))
            .setOmittedVersionCount(history.omittedVersions())
            .setState(state);
    newSince.ifPresent(group::setNewSince);
    return group.build();
  }

  /** The trace of a log record may not be stored, so occurrences in spans are preferred. */
  List<ErrorOccurrence> examples() {
    return occurrences.stream()
        .sorted(
            Comparator.<Occurrence, Boolean>comparing(one -> one.recording().isInSpan())
                .thenComparing(one -> one.recording().key().hasTrace())
                .thenComparing(Occurrence.BY_TIME)
                .reversed())
        .limit(EXAMPLES)
        .sorted(Occurrence.BY_TIME.reversed())
        .map(Occurrence::toMessage)
        .toList();
  }
}
