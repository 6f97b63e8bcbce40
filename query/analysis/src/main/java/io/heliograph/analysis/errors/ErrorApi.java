package io.heliograph.analysis.errors;

import com.google.common.primitives.Longs;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.FoundExceptions;
import io.heliograph.analysis.errors.scan.GroupSample;
import io.heliograph.analysis.errors.scan.Recording;
import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.analysis.errors.scan.SourceFilter;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorGrouping;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.ErrorVersion;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.GetErrorGroupingResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.api.v1.UpdateErrorGroupResponse;
import io.heliograph.api.v1.UpdateErrorGroupingRequest;
import io.heliograph.api.v1.UpdateErrorGroupingResponse;
import io.heliograph.api.v1.UpdateErrorNotificationsRequest;
import io.heliograph.api.v1.UpdateErrorNotificationsResponse;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.Principal;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.document.DocumentRequests;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.storage.budget.SearchBudget;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Implements {@code ErrorService}. Thread-safe. */
public final class ErrorApi implements BindableService {

  private static final Set<ErrorStatus> SETTABLE =
      Set.of(
          ErrorStatus.ERROR_STATUS_OPEN,
          ErrorStatus.ERROR_STATUS_RESOLVED,
          ErrorStatus.ERROR_STATUS_IGNORED);

  private final ExceptionReads reads;
  private final ErrorDocuments documents;
  private final ErrorQueries queries;
  private final MergeRequests merges;
  private final CallRunner calls;
  private final Budgets updates;
  private final InstantSource clock;

  private ErrorApi(QueryContext context) {
    this.documents = new ErrorDocuments(context.documents(), context.documentChanges());
    this.reads = new ExceptionReads(context.shards(), documents::rules);
    this.clock = context.clock();
    this.queries =
        new ErrorQueries(reads, context.traces(), documents, context.detection()::deploys, clock);
    this.calls = context.calls();
    this.updates = context.backgroundBudgets();
    this.merges = new MergeRequests(reads, documents, updates, clock);
  }

  public static QueryFeature feature() {
    return new QueryFeature(ErrorApi::new, ExceptionReads::shardMethods);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, ErrorServiceGrpc.getServiceDescriptor())
        .unary(ErrorServiceGrpc.getListErrorGroupsMethod(), queries::list)
        .unary(ErrorServiceGrpc.getGetErrorGroupMethod(), this::get)
        .awaited(ErrorServiceGrpc.getUpdateErrorGroupMethod(), this::update)
        .awaited(ErrorServiceGrpc.getMergeErrorGroupsMethod(), merges::merge)
        .awaited(ErrorServiceGrpc.getUnmergeErrorGroupsMethod(), merges::unmerge)
        .light(ErrorServiceGrpc.getGetErrorGroupingMethod(), (tenant, _) -> grouping(tenant))
        .awaited(ErrorServiceGrpc.getUpdateErrorGroupingMethod(), this::updateGrouping)
        .awaited(ErrorServiceGrpc.getUpdateErrorNotificationsMethod(), this::updateNotifications)
        .build();
  }

  private GetErrorGroupResponse get(Call call, GetErrorGroupRequest request) {
    GetErrorGroupResponse response = queries.get(call, request);
    if (call.scope().isAll()) {
      return response;
    }
    var shards = new CallShards(CallShards.Policy.PARTIAL);
    Call whole = new Call(TenantScope.all(call.tenant()), call.budget(), false, shards);
    var found = reads.sightings(whole, GroupCounts.historyOf(UnixNanos.of(clock.instant())));
    var histories = GroupHistory.byGroup(found.sightings().stream());
    GroupMerges merged = documents.merges(call.tenant()).withSuccessors(histories);
    boolean isShared =
        merged.groupOf(response.getGroup().getId()).history(histories).stream()
            .flatMap(history -> history.sightings().stream())
            .anyMatch(sighting -> !call.scope().services().contains(sighting.source().serviceId()));
    return response.toBuilder().setShared(isShared).build();
  }

  private UpdateErrorGroupResponse update(String tenant, UpdateErrorGroupRequest request)
      throws InterruptedException {
    check(tenant, request);
    long now = UnixNanos.of(clock.instant());
    FoundExceptions found;
    try (SearchBudget budget = updates.begin(() -> false)) {
      found =
          reads.sightings(new Call(TenantScope.all(tenant), budget), GroupCounts.historyOf(now));
    }
    MergedGroup group =
        documents
            .merges(tenant)
            .withSuccessors(GroupHistory.byGroup(found.sightings().stream()))
            .groupOf(request.getId());
    ErrorGroupState requestedState = requestedState(tenant, found, group, request, now);
    // Each member stores the status, so that it keeps the status when it is unmerged.
    for (String id : group.memberIds()) {
      var _ =
          documents.change(
              tenant,
              id,
              Principal.current(),
              before -> ErrorWatch.replacing(before, requestedState, now));
    }
    return UpdateErrorGroupResponse.newBuilder()
        .setState(
            ErrorQueries.visible(
                group.state(id -> documents.state(tenant, id)), CallScope.current()))
        .build();
  }

  private static void check(String tenant, UpdateErrorGroupRequest request) {
    DocumentRequests.checkWritable(tenant);
    var _ = ErrorQueries.checkedId("id", request.getId());
    if (!SETTABLE.contains(request.getStatus())) {
      throw ApiErrors.invalid(
          "status", request.getStatus() + " (expected: open, resolved or ignored)");
    }
    if (request.getInNextVersion() && request.getStatus() != ErrorStatus.ERROR_STATUS_RESOLVED) {
      throw ApiErrors.invalid("in_next_version", "requires the status resolved");
    }
  }

  private ErrorGroupState requestedState(
      String tenant,
      FoundExceptions found,
      MergedGroup group,
      UpdateErrorGroupRequest request,
      long now) {
    String id = request.getId();

    Map<String, GroupHistory> histories = GroupHistory.byGroup(found.sightings().stream());
    Optional<GroupHistory> own = group.history(histories);
    FormerGroups former = new FormerGroups(histories.values());
    int version = own.isPresent() ? FormerGroups.CURRENT_RULES : former.versionOf(id);
    GroupHistory history = own.or(() -> former.history(version, id)).orElse(null);
    ServiceScope scope = CallScope.current().services();
    Predicate<Sighting> isVisible = sighting -> scope.contains(sighting.source().serviceId());
    List<Sighting> sightings = history == null ? List.of() : history.sightings();
    if (sightings.stream().noneMatch(isVisible)
        && !(scope.isAll() && documents.mentions(tenant, id))) {
      throw ApiErrors.notFound("no error group " + id, found.warnings());
    }
    if (!sightings.stream().allMatch(isVisible)) {
      throw Status.PERMISSION_DENIED
          .withDescription(
              "error group "
                  + id
                  + " also occurs in a service outside your scope; ask an administrator to change its status")
          .asRuntimeException();
    }
    ErrorGroupState.Builder state =
        ErrorGroupState.newBuilder()
            .setStatus(request.getStatus())
            .setChangedUnixNano(now)
            .setGroupingVersion(version)
            .setPrincipal(Principal.current());
    if (request.getStatus() == ErrorStatus.ERROR_STATUS_RESOLVED) {
      // An exception from a host whose clock is ahead must not reopen the group.
      state
          .setResolvedUnixNano(
              history == null ? now : Math.max(now, history.last().lastUnixNanos()))
          .addAllFuturePeriods(futurePeriods(tenant, sightings, now));
    }
    if (request.getInNextVersion()) {
      state.addAllUnfixedVersions(
          namedVersions(history == null ? List.of() : history.recentVersions()));
    }
    return state.build();
  }

  /** See {@link FutureExceptions}. Unless all were read, any time up to the last may have one. */
  private List<TimeRange> futurePeriods(String tenant, List<Sighting> sightings, long now) {
    long[] ends =
        sightings.stream().mapToLong(Sighting::lastUnixNanos).filter(last -> last > now).toArray();
    if (ends.length == 0) {
      return List.of();
    }
    FoundExceptions found;
    try (SearchBudget budget = updates.begin(() -> false)) {
      var future = new io.heliograph.storage.search.TimeRange(now, Long.MAX_VALUE);
      found = reads.sample(new Call(TenantScope.all(tenant), budget), future, SourceFilter.ALL);
    }
    List<GroupSample> samples =
        sightings.stream()
            .map(one -> one.source().groupId())
            .distinct()
            .flatMap(id -> Stream.ofNullable(found.samples().get(id)))
            .toList();
    if (!found.warnings().isEmpty() || samples.stream().anyMatch(one -> one.level() > 0)) {
      return List.of(FutureExceptions.period(now, Longs.max(ends)));
    }
    LongStream times =
        samples.stream()
            .flatMap(one -> one.sources().stream())
            .flatMap(one -> one.list().stream())
            .mapToLong(Recording::unixNanos);
    return FutureExceptions.periods(LongStream.concat(times, LongStream.of(ends)));
  }

  private static List<ErrorVersion> namedVersions(List<ErrorVersion> versions) {
    List<ErrorVersion> named = versions.stream().filter(it -> !it.getVersion().isEmpty()).toList();
    if (named.isEmpty()) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "in_next_version: the group's exceptions have no service.version; resolve the group after the fix is deployed")
          .asRuntimeException();
    }
    return named;
  }

  private GetErrorGroupingResponse grouping(String tenant) {
    return GetErrorGroupingResponse.newBuilder().setGrouping(documents.grouping(tenant)).build();
  }

  private UpdateErrorGroupingResponse updateGrouping(
      String tenant, UpdateErrorGroupingRequest request) throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    if (!request.hasGrouping()) {
      throw ApiErrors.invalid("grouping", "missing; send an empty one to restore the defaults");
    }
    ErrorGrouping checked = GroupingSettings.checked(request.getGrouping());
    return UpdateErrorGroupingResponse.newBuilder()
        .setGrouping(documents.replaceGrouping(tenant, Principal.current(), checked))
        .build();
  }

  private UpdateErrorNotificationsResponse updateNotifications(
      String tenant, UpdateErrorNotificationsRequest request) throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    ErrorNotifications changed =
        documents.change(
            tenant, request.getNotifications(), Principal.current(), UnixNanos.of(clock.instant()));
    return UpdateErrorNotificationsResponse.newBuilder().setNotifications(changed).build();
  }
}
