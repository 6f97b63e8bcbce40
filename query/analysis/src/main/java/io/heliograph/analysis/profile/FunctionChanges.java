package io.heliograph.analysis.profile;

import io.heliograph.api.v1.GetProfileResponse.Basis;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.warning.Warning;
import io.heliograph.profilestore.query.TypeScan;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * Finds the functions of a service that take more time per request than in a baseline, as the
 * Profiles page compares them. It reads within the call's budget. Confined to the call's thread.
 */
public final class FunctionChanges {
  /**
   * @param value of the function with its callees, per request or other basis
   */
  public record Change(String name, double value, double baselineValue) {}

  private final ProfileReads reads;
  private final String service;
  private final TimeRange range;
  private final TimeRange baseline;
  private final List<ProfileType> types;

  /** Lists the service's types. For a service without profiles, nothing else is ever read. */
  public FunctionChanges(
      Shards shards, Call call, String service, TimeRange range, TimeRange baseline) {
    this.reads = new ProfileReads(shards, call);
    this.service = service;
    this.range = range;
    this.baseline = baseline;
    this.types = reads.types(service, range).stream().map(TypeScan.Entry::type).toList();
  }

  /**
   * The largest increase is first, in nanoseconds per request. Empty if a range has no such
   * profiles or no requests, or a read was incomplete.
   *
   * @param type such as {@code cpu}
   */
  public List<Change> slower(String type) {
    if (types.stream()
        .noneMatch(one -> one.name().equals(type) && one.unit().equals(ProfileType.NANOSECONDS))) {
      return List.of();
    }
    return new ProfileQuery(
            reads,
            Selection.of(service, type, range),
            Optional.of(Selection.of(service, type, baseline)),
            0)
        .comparison()
        .filter(comparison -> comparison.basis() == Basis.BASIS_REQUEST)
        .map(Comparison::higher)
        .orElse(List.of());
  }

  /** A result of {@link #slower}, in the words and with the rounding of the Profiles page. */
  public static String describe(String type, Change change) {
    return Summaries.change(
        ProfileType.sum(type, ProfileType.NANOSECONDS), Basis.BASIS_REQUEST, change);
  }

  public List<Warning> warnings() {
    return reads.warnings();
  }
}
