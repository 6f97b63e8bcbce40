package io.heliograph.analysis.errors;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.SourceFilter;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.warning.Warning;
import io.heliograph.exceptions.Symbols;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves the read RPCs of {@code ErrorService}. Thread-safe. */
final class ErrorQueries {

  private static final int DEFAULT_GROUPS = 100;
  private static final int GROUPS_MAX = 10_000;
  private static final int DEFAULT_STEPS = 30;
  private static final int STEPS_MAX = 500;
  private static final int DEPLOYS_MAX = 100;
  private static final long DEFAULT_RANGE_NANOS = Duration.ofDays(1).toNanos();

  /** A default range starts this long before a deploy, to include exceptions during startup. */
  private static final long STARTUP_NANOS = Duration.ofMinutes(5).toNanos();

  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

  private static final List<ErrorStatus> UNRESOLVED =
      List.of(ErrorStatus.ERROR_STATUS_OPEN, ErrorStatus.ERROR_STATUS_REGRESSED);

  private final ExceptionReads reads;
  private final Traces traces;
  private final ErrorDocuments documents;
  private final Function<String, List<Deploy>> deploys;
  private final InstantSource clock;

  /**
   * @param deploys returns a tenant's deploys in any order
   */
  ErrorQueries(
      ExceptionReads reads,
      Traces traces,
      ErrorDocuments documents,
      Function<String, List<Deploy>> deploys,
      InstantSource clock) {
    this.reads = reads;
    this.traces = traces;
    this.documents = documents;
    this.deploys = deploys;
    this.clock = clock;
  }

  ListErrorGroupsResponse list(Call call, ListErrorGroupsRequest request) {
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_GROUPS, GROUPS_MAX);
    List<ErrorStatus> statuses = statuses(request);
    List<Deploy> all = deploys(call.scope(), request.getService());
    List<Deploy> compared = compared(all, request);
    FoundGroup.Trend trend =
        trend(
            request.getRange(),
            request.getSteps(),
            request.getSinceDeploy() ? compared : List.of());
    SourceFilter sources = new SourceFilter(request.getService(), request.getEnvironment());
    GroupCounts counts = GroupCounts.read(reads, call, trend.range(), sources);
    Function<String, ErrorGroupState> states = states(call.scope(), counts);
    Map<String, Deploy> byService = Maps.uniqueIndex(compared, Deploy::getService);
    Rises rises = new Rises(traces.red(call), trend.range(), request.getEnvironment());
    List<FoundGroup> found =
        documents
            .merges(call.tenant())
            .withSuccessors(counts.histories())
            .groupsOf(counts.occurrences().keySet())
            .stream()
            .flatMap(members -> group(states, members, counts, sources, byService).stream())
            .filter(group -> statuses.contains(group.state().getStatus()))
            .filter(group ->
                !request.getSinceDeploy()
                    || group.newSince().isPresent()
                    || (request.getWithRising()
                        && group.history().deploysAmong(byService::get).findAny().isPresent()
                        && rises.since(group) != 0))
            .filter(group ->
                !request.getOnlyNew() || trend.range().contains(group.history().firstUnixNanos()))
            .filter(group -> group.contains(request.getText().strip()))
            .sorted(FoundGroup.MOST_FREQUENT_FIRST)
            .toList();
    return ListErrorGroupsResponse.newBuilder()
        .addAllGroups(
            (request.getChangesFirst() ? changesFirst(found, rises) : found.stream())
                .limit(limit)
                .map(group ->
                    group.toMessage(trend).toBuilder()
                        .setRisingSinceUnixNano(rises.since(group))
                        .build())
                .toList())
        .setTotal(found.size())
        .setRange(message(trend.range()))
        .setStepNanos(trend.stepNanos())
        .addAllDeploys(all.subList(0, Math.min(DEPLOYS_MAX, all.size())))
        .setNotifications(documents.notifications(call.tenant()))
        .setStatistics(
            ApiConversions.statistics(
                Stream.concat(counts.warnings().stream(), rises.warnings().stream())
                    .distinct()
                    .toList(),
                call.budget().statistics()))
        .build();
  }

  private static Stream<FoundGroup> changesFirst(List<FoundGroup> groups, Rises rises) {
    var byChange = Multimaps.index(groups, group -> group.hasChanged(rises));
    return Stream.concat(byChange.get(true).stream(), byChange.get(false).stream());
  }

  GetErrorGroupResponse get(Call call, GetErrorGroupRequest request) {
    String requestedId = checkedId("id", request.getId());
    FoundGroup.Trend trend = trend(request.getRange(), request.getSteps(), List.of());
    SourceFilter sources = new SourceFilter(request.getService(), request.getEnvironment());
    GroupCounts counts = GroupCounts.read(reads, call, trend.range(), sources);
    Map<String, Deploy> latest =
        Maps.uniqueIndex(
            latestPerService(deploys(call.scope(), request.getService())), Deploy::getService);
    GroupMerges merges = documents.merges(call.tenant()).withSuccessors(counts.histories());
    List<String> ids = currentIds(requestedId, counts, sources);
    String id = ids.getFirst();
    MergedGroup members = merges.groupOf(id);
    List<Warning> warnings = new ArrayList<>(counts.warnings());
    int groupCount = merges.groupsOf(ids).size();
    if (groupCount > 1) {
      warnings.add(
          Warning.other(
              "error group %s is now %d groups, of which this is the oldest; search for its ID to list all"
                  .formatted(requestedId, groupCount)));
    }
    Function<String, ErrorGroupState> states = states(call.scope(), counts);
    FoundGroup group =
        group(states, members, counts, sources, latest)
            .orElseThrow(() -> ApiErrors.notFound("no error group " + id, counts.warnings()));
    Function<String, ErrorGroup> member =
        memberId ->
            group(states, MergedGroup.of(memberId), counts, sources, latest)
                .map(alone -> alone.toMessage(trend))
                .orElseGet(() -> withoutExceptions(call.scope(), memberId));
    return GetErrorGroupResponse.newBuilder()
        .setGroup(group.toMessage(trend))
        .setStackTrace(Symbols.readable(reads.stackTrace(call, group.historyOf(id).last())))
        .addAllMembers(members.mergedIds().stream().map(member).toList())
        .addAllExamples(group.examples())
        .setRange(message(trend.range()))
        .setStepNanos(trend.stepNanos())
        .setStatistics(ApiConversions.statistics(warnings, call.budget().statistics()))
        .build();
  }

  /** The successors of a former group; for any other ID, that ID. */
  private static List<String> currentIds(String id, GroupCounts counts, SourceFilter sources) {
    if (counts.histories().containsKey(id)) {
      return List.of(id);
    }
    List<String> successors =
        counts.formerGroups().successors(id).stream()
            .filter(history -> history.in(sources).isPresent())
            .map(FormerGroups::idOf)
            .toList();
    return successors.isEmpty() ? List.of(id) : successors;
  }

  private ErrorGroup withoutExceptions(TenantScope scope, String id) {
    return ErrorGroup.newBuilder()
        .setId(id)
        .setState(
            MergedGroup.of(id).state(_ -> visible(documents.state(scope.tenant(), id), scope)))
        .build();
  }

  static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  static String checkedId(String field, String id) {
    if (!isId(id)) {
      throw ApiErrors.invalid(field, "malformed (expected: 16 lower-case hexadecimal digits)");
    }
    return id;
  }

  private Optional<FoundGroup> group(
      Function<String, ErrorGroupState> states,
      MergedGroup members,
      GroupCounts counts,
      SourceFilter sources,
      Map<String, Deploy> compared) {
    List<Occurrence> occurrences = members.occurrences(counts.occurrences());
    return members
        .history(counts.histories())
        .flatMap(fullHistory -> fullHistory.in(sources))
        .map(history ->
            new FoundGroup(
                members,
                history,
                occurrences,
                occurrences.stream().mapToLong(Occurrence::weight).sum(),
                Math.round(occurrences.stream().mapToDouble(Occurrence::extrapolated).sum()),
                members.state(states),
                history.newSince(compared::get)));
  }

  /** The states as users see them, also before {@link ErrorWatch} has stored them. */
  private Function<String, ErrorGroupState> states(TenantScope scope, GroupCounts counts) {
    Map<String, ErrorGroupState> inherited =
        counts.formerGroups().inherited(documents.states(scope.tenant()));
    return id -> {
      ErrorGroupState stored =
          visible(inherited.getOrDefault(id, documents.state(scope.tenant(), id)), scope);
      GroupHistory history = counts.histories().get(id);
      return history == null
          ? stored
          : history
              .withRecurrences(stored, counts.occurrences().getOrDefault(id, List.of()))
              .current(stored);
    };
  }

  /** Services of several teams can share a group, whose alert describes any one of them. */
  static ErrorGroupState visible(ErrorGroupState state, TenantScope scope) {
    return scope.isAll()
        ? state
        : state.toBuilder()
            .clearAlert()
            .clearUnfixedVersions()
            .addAllUnfixedVersions(
                state.getUnfixedVersionsList().stream()
                    .filter(version -> scope.services().contains(version.getService()))
                    .toList())
            .build();
  }

  private static List<ErrorStatus> statuses(ListErrorGroupsRequest request) {
    List<ErrorStatus> given = request.getStatusList();
    if (given.contains(ErrorStatus.ERROR_STATUS_UNSPECIFIED)
        || given.contains(ErrorStatus.UNRECOGNIZED)) {
      throw ApiErrors.invalid("status", "unknown (expected: open, regressed, resolved or ignored)");
    }
    return given.isEmpty() ? UNRESOLVED : given;
  }

  /** Newest first. */
  private List<Deploy> deploys(TenantScope scope, String service) {
    ServiceNames names = scope.services().names().get();
    return deploys.apply(scope.tenant()).stream()
        .filter(deploy -> scope.services().contains(deploy.getService()))
        .filter(deploy -> service.isEmpty() || names.selects(service, deploy.getService()))
        .sorted(
            Comparator.comparingLong(Deploy::getTimeUnixNano)
                .reversed()
                .thenComparing(Deploy::getService))
        .toList();
  }

  /** The deploy of each service that its groups are compared with. */
  private static List<Deploy> compared(List<Deploy> all, ListErrorGroupsRequest request) {
    String version = request.getVersion();
    if (version.isEmpty()) {
      return latestPerService(all);
    }
    if (!request.getSinceDeploy()) {
      throw ApiErrors.invalid("version", "requires since_deploy");
    }
    List<Deploy> named = all.stream().filter(one -> one.getVersion().equals(version)).toList();
    if (named.isEmpty()) {
      throw ApiErrors.notFound(
          "no deploy of version '" + version + "' is recorded; omit the version to list deploys");
    }
    return latestPerService(named);
  }

  private static List<Deploy> latestPerService(List<Deploy> newestFirst) {
    Set<String> services = new HashSet<>();
    return newestFirst.stream().filter(deploy -> services.add(deploy.getService())).toList();
  }

  /**
   * @param since the deploys that a default range covers, newest first
   */
  private FoundGroup.Trend trend(
      io.heliograph.api.v1.TimeRange requested, int steps, List<Deploy> since) {
    TimeRange given = ApiConversions.range(requested, "range");
    long end =
        given.endUnixNanos() == Long.MAX_VALUE
            ? Math.max(UnixNanos.of(clock.instant()), given.startUnixNanos())
            : given.endUnixNanos();
    long start = given.startUnixNanos();
    if (start == Long.MIN_VALUE) {
      long defaultStart =
          since.isEmpty()
              ? end - DEFAULT_RANGE_NANOS
              : since.getLast().getTimeUnixNano() - STARTUP_NANOS;
      start = Math.clamp(defaultStart, 0, end);
    }
    return new FoundGroup.Trend(
        new TimeRange(start, end), ApiErrors.limit("steps", steps, DEFAULT_STEPS, STEPS_MAX));
  }

  private static io.heliograph.api.v1.TimeRange message(TimeRange range) {
    return TimeRanges.of(range.startUnixNanos(), range.endUnixNanos());
  }
}
