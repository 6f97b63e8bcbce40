package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.promql.DistinguishingLabels.Owner;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.wire.metric.PrometheusReplica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The series that a selector matches, grouped by their Prometheus labels without the name. Usually
 * a group is one series. Only the series of a group with several exporters have all their labels
 * decoded. Immutable.
 */
final class SeriesGroups {

  /** The memory of a decoded series, without its labels and parts. */
  private static final int MEMBER_BYTES = 200;

  private record Key(List<LabelMatcher> matchers, LabelRequest request, List<String> joined) {}

  /**
   * A series with all its labels.
   *
   * @param shown its labels with the distinguishing ones, but without the requested ones
   */
  private record Decoded(Member member, Labels shown) {}

  private final LabeledSeries series;
  private final GroupOrder order;

  /** By position. */
  private final Map<Integer, Decoded> decoded;

  private final Map<Owner, List<List<Member>>> collisions = new LinkedHashMap<>();
  private final boolean areNumbers;

  private final Optional<GroupKeys> keys;

  private SeriesGroups(Decoder decoder, int[] positions, List<String> joined) {
    series = decoder.series;
    decoded = decoder.decoded;
    order = new GroupOrder(series, positions, decoder.memory);
    areNumbers =
        order.size() == series.size()
            && series.metrics().stream().allMatch(MetricMatch::isOfNumbers);
    for (int group = 0; group < order.size(); group++) {
      if (order.memberCount(group) > 1 && !canStayEncoded(order.members(group))) {
        addCollisions(Arrays.stream(order.members(group)).mapToObj(decoder::member).toList());
      }
    }
    keys =
        joined.isEmpty()
            ? Optional.empty()
            : Optional.of(new GroupKeys(joined, series, order, decoder.memory));
  }

  /** Selects and groups series, without {@link DistinguishingLabels}. */
  static SeriesGroups select(
      SeriesScan scan, StoreSelector selector, SeriesSelector rows, LabelRequest request) {
    return select(scan, selector, rows, request, List.of());
  }

  /**
   * Also prepares {@link #needed}.
   *
   * @param joined the {@link JoinKeys#names}
   */
  static SeriesGroups select(
      SeriesScan scan,
      StoreSelector selector,
      SeriesSelector rows,
      LabelRequest request,
      List<String> joined) {
    Key key = new Key(selector.matchers(), request, joined);
    return scan.select(
        rows,
        key,
        (selection, memory) -> {
          memory.reserve(2L * key.toString().length());
          LabeledSeries series = SeriesLabeler.label(selection, selector, request, memory);
          return new SeriesGroups(
              new Decoder(series, new HashMap<>(), memory),
              IntStream.range(0, series.size()).toArray(),
              joined);
        });
  }

  /**
   * Series that differ only in their metric, as after a change of its description, or in their
   * replica have equal labels.
   */
  private boolean canStayEncoded(int[] members) {
    for (int member : members) {
      if (decoded.containsKey(member)
          || !series.haveSameSender(members[0], member)
          || !(series.haveSame(PartKind.ATTRIBUTES, members[0], member)
              || Arrays.equals(
                  PrometheusReplica.without(series.attributes(members[0])),
                  PrometheusReplica.without(series.attributes(member))))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Series collide if they have the same labels, and not only the same hash, and the same names.
   */
  private void addCollisions(List<Member> group) {
    Map<Object, List<Member>> byLabels = new LinkedHashMap<>();
    for (Member member : group) {
      byLabels
          .computeIfAbsent(
              List.of(member.metric().names(), member.naming().shown()), _ -> new ArrayList<>(2))
          .add(member);
    }
    for (List<Member> members : byLabels.values()) {
      if (members.size() > 1) {
        Owner owner = Owner.of(members.getFirst().metric(), members.getFirst().naming());
        collisions.computeIfAbsent(owner, _ -> new ArrayList<>()).add(members);
      }
    }
  }

  /** Chooses the labels that distinguish the colliding series in a range. */
  DistinguishingLabels distinguishingLabels(SeriesScan scan, SampleRange range) {
    return DistinguishingLabels.of(scan, collisions, range);
  }

  /** Returns the groups after adding the labels to the series of their metrics and targets. */
  SeriesGroups splitBy(DistinguishingLabels labels, SeriesScan scan) {
    return labels.isEmpty() ? this : scan.refine(this, labels, () -> split(labels, scan.memory()));
  }

  private SeriesGroups split(DistinguishingLabels labels, SearchBudget memory) {
    memory.reserve((long) MEMBER_BYTES * labels.names().size());
    memory.reserve((long) LabeledSeries.SERIES_BYTES * series.size());
    Decoder decoder = new Decoder(series.copy(), new HashMap<>(decoded), memory);
    for (int position = 0; position < series.size(); position++) {
      if (labels
          .names()
          .containsKey(new Owner(series.metric(position).names(), series.targets()[position]))) {
        Member member = decoder.member(position);
        Labels shown = labels.shown(member.metric(), member.naming());
        decoder.show(position, member, shown);
        decoder.series.hashes()[position] = LabelHash.of(shown);
      }
    }
    return new SeriesGroups(decoder, order.all(), keys.map(GroupKeys::names).orElse(List.of()));
  }

  /** The numbers of the groups to read, in ascending order. */
  int[] needed(Optional<JoinKeys> join) {
    return join.flatMap(wanted -> keys.map(known -> known.needed(wanted)))
        .orElseGet(() -> IntStream.range(0, order.size()).toArray());
  }

  LabeledSeries series() {
    return series;
  }

  GroupOrder order() {
    return order;
  }

  /** Whether each group is a single gauge or sum series. */
  boolean areNumbers() {
    return areNumbers;
  }

  /** The labels that a series has in common with those that it replaces or that replace it. */
  Labels commonLabels(int position) {
    Decoded known = decoded.get(position);
    return known == null ? series.labels()[position] : known.shown;
  }

  /** The positions of a group's series for each Prometheus replica, in the order of their names. */
  List<int[]> byReplica(int group) {
    int[] members = order.members(group);
    if (Arrays.stream(members)
        .allMatch(one -> series.haveSame(PartKind.ATTRIBUTES, members[0], one))) {
      return List.of(members);
    }
    Map<String, IntStream.Builder> replicas = new TreeMap<>();
    for (int member : members) {
      replicas
          .computeIfAbsent(
              PrometheusReplica.valueIn(series.attributes(member)), _ -> IntStream.builder())
          .add(member);
    }
    return replicas.values().stream().map(one -> one.build().toArray()).toList();
  }

  /** Whether some series of a group differ in labels that only the query requests. */
  boolean differInRequestedLabels(int[] members) {
    return members.length > 1
        && Arrays.stream(members)
                .mapToObj(position -> series.labels()[position].with(Labels.METRIC_NAME, ""))
                .distinct()
                .count()
            > 1;
  }

  /** Decodes all labels of some series, and puts them in place of the kept ones. */
  private static final class Decoder {
    final LabeledSeries series;
    final Map<Integer, Decoded> decoded;
    final SearchBudget memory;
    final SeriesNames names = new SeriesNames();

    Decoder(LabeledSeries series, Map<Integer, Decoded> decoded, SearchBudget memory) {
      this.series = series;
      this.decoded = decoded;
      this.memory = memory;
    }

    Member member(int position) {
      Decoded known = decoded.get(position);
      if (known != null) {
        return known.member;
      }
      memory.checkTime();
      long bytesBefore = names.sizeBytes();
      SelectedSeries selected = series.selection().get(position);
      Member member = new Member(selected, series.metric(position), names.of(selected));
      memory.reserve(names.sizeBytes() - bytesBefore);
      show(position, member, member.naming().shown());
      return member;
    }

    void show(int position, Member member, Labels shown) {
      Labels all = series.withName(position, series.request().addTo(shown, member.naming()));
      memory.reserve(MEMBER_BYTES + shown.sizeBytes() + all.sizeBytes());
      series.labels()[position] = all;
      decoded.put(position, new Decoded(member, shown));
    }
  }
}
