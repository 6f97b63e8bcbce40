package io.heliograph.analysis.state;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.ActivityKey;
import io.heliograph.analysis.schedule.StatedSchedule;
import io.heliograph.analysis.schedule.StatedSchedules;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recorded activity and the stated schedules of the services in one query's scope. Immutable.
 */
final class KnownWork {

  /**
   * That of one service in one environment.
   *
   * @param byName the recorded entries by span name, which is empty for traffic
   * @param stated by span name
   */
  record Of(
      ListMultimap<String, ActivityDocuments.Entry> byName,
      Map<String, StatedSchedule> stated,
      long acceptedAt) {

    static final Of NONE = new Of(ImmutableListMultimap.of(), Map.of(), 0);

    Collection<ActivityDocuments.Entry> recorded() {
      return byName.values();
    }

    Activity traffic(String work) {
      return find("", key -> key.work().equals(work));
    }

    /** Stating a schedule changes the kind of work, so a job can have two entries. */
    Activity runs(String operation) {
      return find(operation, key -> !key.isTraffic());
    }

    private Activity find(String name, Predicate<ActivityKey> isWanted) {
      return byName.get(name).stream()
          .filter(one -> isWanted.test(one.key()))
          .map(ActivityDocuments.Entry::activity)
          .reduce(Activity.NONE, Activity::with);
    }
  }

  private final Map<String, Collection<ActivityDocuments.Entry>> recorded = new HashMap<>();
  private final ListMultimap<String, StatedSchedule> stated = ArrayListMultimap.create();
  private final Set<List<String>> statedJobs = new HashSet<>();
  private final Map<String, String> plainNames = new HashMap<>();
  private final List<String> problems = new ArrayList<>();
  private final boolean isCurrent;

  KnownWork(
      StoredWork stored,
      Timeline timeline,
      ActivityDocuments.Recorded activities,
      StatedSchedules schedules) {
    TenantScope scope = stored.call().scope();
    // Unrecorded days before the steps would look like a pause.
    boolean reachesSteps = activities.until() >= timeline.day.range().startUnixNanos();
    this.isCurrent = reachesSteps && activities.until() <= timeline.end;
    Set<ServiceId> live = stored.names().all();
    Set<ServiceId> earlier = activities.byService().keySet();
    // A monthly job outlasts its spans, and with them its name.
    ServiceNames names =
        live.containsAll(earlier) ? stored.names() : ServiceNames.of(Sets.union(live, earlier));
    Function<ServiceId, String> shown =
        id -> (live.contains(id) ? stored.names() : names).nameOf(id);
    activities
        .byService()
        .forEach((id, entries) -> {
          if (reachesSteps && scope.services().contains(id)) {
            recorded.put(shown.apply(id), entries);
            plainNames.put(shown.apply(id), id.name());
          }
        });
    schedules
        .of(scope, names, problems::add)
        .forEach((name, schedule) -> {
          String service = names.identify(name).map(shown).orElse(name);
          stated.put(service, schedule);
          statedJobs.add(List.of(service, schedule.message().getOperation()));
          plainNames.put(service, names.idOf(name).name());
        });
  }

  /** Whether the recorded activity has all jobs, so that earlier days need not be searched. */
  boolean isCurrent() {
    return isCurrent;
  }

  /** The schedules that are unreadable. */
  List<String> problems() {
    return problems;
  }

  /** The services of a batch that have activity or a schedule. */
  List<String> services(ServiceBatch batch) {
    return plainNames.entrySet().stream()
        .filter(one ->
            batch.names().contains(one.getValue()) != batch.isRest()
                || (!batch.isRest() && batch.names().contains(one.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  Stream<String> environments(String service) {
    return recorded.getOrDefault(service, List.of()).stream()
        .map(one -> one.key().environment())
        .distinct();
  }

  ListMultimap<String, StatedSchedule> stated() {
    return stated;
  }

  boolean isStated(String service, String operation) {
    return statedJobs.contains(List.of(service, operation));
  }

  /**
   * Of two schedules for a job, one that names the environment wins, and then the first by name.
   */
  Of of(Subject subject, long acceptedAt) {
    String service = subject.node().name();
    var all =
        Multimaps.index(recorded.getOrDefault(service, List.of()), one -> one.key().operation());
    return new Of(
        ImmutableListMultimap.copyOf(
            Multimaps.filterValues(
                all, one -> one.key().environment().equals(subject.environment()))),
        stated.get(service).stream()
            .filter(one ->
                one.appliesIn(subject.environment())
                    && !hasMoved(one, all.get(one.message().getOperation()), subject, acceptedAt))
            .sorted(Comparator.comparing(one -> one.message().getEnvironment().isEmpty()))
            .collect(
                Collectors.toMap(
                    one -> one.message().getOperation(), one -> one, (first, _) -> first)),
        acceptedAt);
  }

  /**
   * Whether a job has left an environment, as after {@code prod} became {@code production}. It has
   * run only elsewhere for a week, or someone has accepted that.
   */
  private static boolean hasMoved(
      StatedSchedule schedule,
      List<ActivityDocuments.Entry> runs,
      Subject subject,
      long acceptedAt) {
    long here = lastRun(runs, subject.environment()::equals);
    return here > 0
        && lastRun(runs, schedule::appliesIn)
            > here + (acceptedAt > here ? Timeline.HOUR : Pause.OVERDUE_MAX);
  }

  private static long lastRun(List<ActivityDocuments.Entry> runs, Predicate<String> environments) {
    return runs.stream()
        .filter(one -> environments.test(one.key().environment()))
        .mapToLong(one -> one.activity().last().end())
        .max()
        .orElse(0);
  }
}
