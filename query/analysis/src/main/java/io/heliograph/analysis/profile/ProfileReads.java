package io.heliograph.analysis.profile;

import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.profilestore.query.AttributeScan;
import io.heliograph.profilestore.query.ProfileScan;
import io.heliograph.profilestore.query.ProfileSums;
import io.heliograph.profilestore.query.TypeScan;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs the scans of one call on all shards, and collects their warnings. Confined to the call's
 * thread.
 */
final class ProfileReads {
  static final ShardCall<ProfileScan, ProfileScan.Result> SAMPLES =
      ShardCall.of(
          "profiles.samples",
          ProfileScan.class,
          ProfileScan.Result.class,
          (shard, call, scan) -> scan.run(shard.profiles(), call.scope(), call.budget()));
  static final ShardCall<TypeScan, TypeScan.Result> TYPES =
      ShardCall.of(
          "profiles.types",
          TypeScan.class,
          TypeScan.Result.class,
          (shard, call, scan) -> scan.run(shard.profiles(), call.scope(), call.budget()));
  static final ShardCall<AttributeScan, AttributeScan.Result> ATTRIBUTES =
      ShardCall.of(
          "profiles.attributes",
          AttributeScan.class,
          AttributeScan.Result.class,
          (shard, call, scan) -> scan.run(shard.profiles(), call.scope(), call.budget()));

  static final String DEFAULT_TYPE = "cpu";

  /** The default is first: CPU time, or else another time that a thread ran. */
  static final Comparator<ProfileType> TYPE_ORDER =
      Comparator.<ProfileType>comparingInt(
              type -> -List.of("samples", "wall", DEFAULT_TYPE).indexOf(type.name()))
          .thenComparing(ProfileType::name)
          .thenComparing(type -> !type.unit().equals(ProfileType.NANOSECONDS))
          .thenComparing(ProfileType::unit)
          .thenComparing(ProfileType::aggregation);

  private final Shards shards;
  private final Call call;
  private final Set<Warning> warnings = new LinkedHashSet<>();
  private boolean lacksData;

  ProfileReads(Shards shards, Call call) {
    this.shards = shards;
    this.call = call;
  }

  Shards shards() {
    return shards;
  }

  Call call() {
    return call;
  }

  SearchBudget budget() {
    return call.budget();
  }

  /** The results of all shards. */
  <Q, R> List<R> all(ShardCall<Q, R> method, Q request, Function<R, List<Warning>> warningsOf) {
    Partials<R> found = shards.all(call, method, request);
    lacksData |= !found.missing().isEmpty();
    found.values().forEach(part -> lacks(warningsOf.apply(part)));
    return found.values();
  }

  List<TypeScan.Entry> types(String service, TimeRange range) {
    return sorted(all(TYPES, new TypeScan(service, range), TypeScan.Result::warnings));
  }

  /** The name of the type that a query without one reads; empty if there are no profiles. */
  Optional<String> defaultType(String service, TimeRange range) {
    return types(service, range).stream().findFirst().map(first -> first.type().name());
  }

  private static List<TypeScan.Entry> sorted(List<TypeScan.Result> parts) {
    return parts.stream()
        .flatMap(part -> part.entries().stream())
        .distinct()
        .sorted(Comparator.comparing(TypeScan.Entry::type, TYPE_ORDER))
        .toList();
  }

  /** The results of the shards, by the unit and aggregation in which the type was sent. */
  SortedMap<ProfileType, List<ProfileSums>> samples(ProfileScan scan) {
    return all(SAMPLES, scan, ProfileScan.Result::warnings).stream()
        .flatMap(part -> part.types().stream())
        .collect(
            Collectors.groupingBy(
                ProfileSums::type, () -> new TreeMap<>(TYPE_ORDER), Collectors.toList()));
  }

  ProfileSums samples(ProfileScan scan, ProfileType type) {
    return ProfileSums.merge(type, samples(scan).getOrDefault(type, List.of()), scan, budget());
  }

  /** Records the warnings of a read. */
  void lacks(List<Warning> reasons) {
    warnings.addAll(reasons);
    lacksData |= reasons.stream().anyMatch(reason -> reason.kind() != WarningKind.DISTANT_SPANS);
  }

  /** Adds a warning about a result for which all data was read. */
  void note(Warning warning) {
    warnings.add(warning);
  }

  /** Whether a limit, a missing shard or corrupt data has left samples or spans unread. */
  boolean lacksData() {
    return lacksData || shards.numbers().stream().anyMatch(call.shards()::isMissing);
  }

  List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  QueryStatistics statistics() {
    return ApiConversions.statistics(warnings(), budget().statistics());
  }
}
