package io.heliograph.analysis.errors;

import io.grpc.Status;
import io.heliograph.api.v1.ErrorMerge;
import io.heliograph.api.v1.ErrorMerges;
import io.heliograph.query.call.ApiErrors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A tenant's merged groups. They are disjoint, flat sets of IDs, and all are in one document, so
 * not even concurrent merges can form a chain or a cycle. Immutable.
 */
final class GroupMerges {

  /** A change of a merged group's status writes one document per member. */
  static final int MEMBERS_MAX = 100;

  /** The members of all merged groups. It keeps the document at about 100 kB. */
  static final int TOTAL_MAX = 5_000;

  private final List<MergedGroup> groups = new ArrayList<>();
  private final Map<String, MergedGroup> byMember = new HashMap<>();

  /** An ID that is in several lists, as in a document that a user edited, stays in the first. */
  private GroupMerges(Stream<? extends List<String>> lists) {
    for (List<String> list : lists.toList()) {
      List<String> ids =
          list.stream()
              .distinct()
              .filter(id -> ErrorQueries.isId(id) && !contains(id))
              .limit(MEMBERS_MAX)
              .toList();
      if (ids.size() > 1) {
        MergedGroup group = new MergedGroup(ids);
        groups.add(group);
        ids.forEach(id -> byMember.put(id, group));
      }
    }
  }

  static GroupMerges of(ErrorMerges stored) {
    return new GroupMerges(stored.getMergesList().stream().map(ErrorMerge::getMemberIdsList));
  }

  ErrorMerges toMessage() {
    ErrorMerges.Builder message = ErrorMerges.newBuilder();
    groups.forEach(group -> message.addMergesBuilder().addAllMemberIds(group.memberIds()));
    return message.build();
  }

  /** Replaces each member that has a former ID with its successors among some groups. */
  GroupMerges withSuccessors(Map<String, GroupHistory> histories) {
    if (histories.keySet().containsAll(byMember.keySet())) {
      return this;
    }
    FormerGroups former = new FormerGroups(histories.values());
    Function<String, Stream<String>> currentIds =
        id -> {
          List<GroupHistory> successors =
              histories.containsKey(id) ? List.of() : former.successors(id);
          return successors.isEmpty() ? Stream.of(id) : successors.stream().map(FormerGroups::idOf);
        };
    return new GroupMerges(
        groups.stream().map(group -> group.memberIds().stream().flatMap(currentIds).toList()));
  }

  boolean contains(String id) {
    return byMember.containsKey(id);
  }

  MergedGroup groupOf(String id) {
    MergedGroup merged = byMember.get(id);
    return merged == null ? MergedGroup.of(id) : merged;
  }

  /** The distinct groups of some IDs. */
  List<MergedGroup> groupsOf(Collection<String> ids) {
    return ids.stream().map(this::groupOf).distinct().toList();
  }

  /**
   * Joins the groups of the IDs. The first one's group keeps its ID.
   *
   * @param isStale selects the merged groups that are dropped if the tenant is at its limit
   */
  GroupMerges merge(List<String> ids, Predicate<MergedGroup> isStale) {
    List<MergedGroup> joined = groupsOf(ids);
    if (joined.size() == 1) {
      return this;
    }
    List<String> members = joined.stream().flatMap(group -> group.memberIds().stream()).toList();
    if (members.size() > MEMBERS_MAX) {
      throw ApiErrors.invalid(
          "member_ids",
          "the merged group would have %d members (expected: at most %d); set a fingerprint attribute on these exceptions instead"
              .formatted(members.size(), MEMBERS_MAX));
    }
    GroupMerges merged = replacing(joined::contains, members);
    if (merged.byMember.size() > TOTAL_MAX) {
      merged = replacing(isStale.or(joined::contains), members);
    }
    if (merged.byMember.size() > TOTAL_MAX) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "the tenant's merged groups would have more than %d members; unmerge some groups first"
                  .formatted(TOTAL_MAX))
          .asRuntimeException();
    }
    return merged;
  }

  /** Makes each ID a group of its own. An ID that is not merged has no effect. */
  GroupMerges unmerge(Collection<String> ids) {
    return new GroupMerges(
        groups.stream()
            .map(group -> group.memberIds().stream().filter(id -> !ids.contains(id)).toList()));
  }

  private GroupMerges replacing(Predicate<MergedGroup> isReplaced, List<String> members) {
    return new GroupMerges(
        Stream.concat(
            groups.stream().filter(isReplaced.negate()).map(MergedGroup::memberIds),
            Stream.of(members)));
  }
}
