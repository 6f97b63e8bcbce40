package io.heliograph.analysis.errors;

import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.FoundExceptions;
import io.heliograph.api.v1.MergeErrorGroupsRequest;
import io.heliograph.api.v1.MergeErrorGroupsResponse;
import io.heliograph.api.v1.UnmergeErrorGroupsRequest;
import io.heliograph.api.v1.UnmergeErrorGroupsResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.Principal;
import io.heliograph.query.document.DocumentRequests;
import io.heliograph.storage.budget.SearchBudget;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves the RPCs that merge and unmerge groups. Thread-safe. */
final class MergeRequests {

  private final ExceptionReads reads;
  private final ErrorDocuments documents;
  private final Budgets budgets;
  private final InstantSource clock;

  MergeRequests(
      ExceptionReads reads, ErrorDocuments documents, Budgets budgets, InstantSource clock) {
    this.reads = reads;
    this.documents = documents;
    this.budgets = budgets;
    this.clock = clock;
  }

  MergeErrorGroupsResponse merge(String tenant, MergeErrorGroupsRequest request)
      throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    String id = ErrorQueries.checkedId("id", request.getId());
    List<String> ids =
        Stream.concat(Stream.of(id), checkedIds(request.getMemberIdsList()).stream())
            .distinct()
            .toList();
    if (ids.size() == 1) {
      throw ApiErrors.invalid("member_ids", "a group cannot be merged with itself; name another");
    }
    FoundExceptions found = history(tenant);
    Map<String, GroupHistory> histories = GroupHistory.byGroup(found.sightings().stream());
    for (String member : ids) {
      if (!histories.containsKey(member) && !documents.mentions(tenant, member)) {
        throw ApiErrors.notFound("no error group " + member, found.warnings());
      }
    }
    Predicate<MergedGroup> isStale =
        group -> found.warnings().isEmpty() && group.history(histories).isEmpty();
    MergedGroup merged =
        documents
            .changeMerges(
                tenant,
                Principal.current(),
                before -> before.withSuccessors(histories).merge(ids, isStale))
            .groupOf(id);
    return MergeErrorGroupsResponse.newBuilder()
        .setId(merged.id())
        .addAllMemberIds(merged.memberIds())
        .build();
  }

  private FoundExceptions history(String tenant) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      long now = UnixNanos.of(clock.instant());
      return reads.sightings(new Call(TenantScope.all(tenant), budget), GroupCounts.historyOf(now));
    }
  }

  UnmergeErrorGroupsResponse unmerge(String tenant, UnmergeErrorGroupsRequest request)
      throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    List<String> ids = checkedIds(request.getMemberIdsList());
    Map<String, GroupHistory> histories =
        GroupHistory.byGroup(history(tenant).sightings().stream());
    GroupMerges current = documents.merges(tenant).withSuccessors(histories);
    for (String id : ids) {
      if (!current.contains(id)) {
        throw ApiErrors.notFound("error group " + id + " is not a member of a merged group");
      }
    }
    var _ =
        documents.changeMerges(
            tenant, Principal.current(), before -> before.withSuccessors(histories).unmerge(ids));
    return UnmergeErrorGroupsResponse.getDefaultInstance();
  }

  private static List<String> checkedIds(List<String> ids) {
    if (ids.isEmpty() || ids.size() > GroupMerges.MEMBERS_MAX) {
      throw ApiErrors.invalid(
          "member_ids", ids.size() + " IDs (expected: 1 to " + GroupMerges.MEMBERS_MAX + ")");
    }
    return ids.stream().map(id -> ErrorQueries.checkedId("member_ids", id)).toList();
  }
}
