package io.heliograph.alerting;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates one tenant's rule groups, and reloads the rule files when they change. If any file is
 * invalid, the previous rules stay in use. User-created rules are evaluated too, each
 * independently. Thread-safe.
 */
public final class RuleService implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(RuleService.class);

  private static final Duration WATCH_INTERVAL = Duration.ofSeconds(5);

  private final RuleFiles files;
  private final RuleConfig config;
  private final RulePorts ports;
  private final RuleCounts counts = new RuleCounts();
  private final LimitedGroups limited = new LimitedGroups();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread watcher;

  /** Held while the groups are changed. */
  private final ReentrantLock groupsLock = new ReentrantLock();

  private final AbandonedSeries abandoned = new AbandonedSeries();

  /**
   * The alerts of removed rules stay in memory until their resolutions expire. If they did not
   * count, renaming a large rule ten times would fill the heap.
   */
  private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();

  private record Ended(long unixMillis, Runnable release) {}

  /** The versions of the files read last, valid or not. */
  private Map<Path, RuleFiles.Version> versions = Map.of();

  /** Guarded by {@code groupsLock}. */
  private List<RuleGroup> fileGroups = List.of();

  private volatile List<UserRule> userRules = List.of();

  /** The group agents, keyed by file and name. */
  private volatile Map<String, GroupAgent> agents = Map.of();

  private volatile String problem = "";

  private RuleService(RuleConfig config, RulePorts ports) {
    this.config = config;
    this.ports = ports;
    this.files = new RuleFiles(config);
    this.watcher = Thread.ofVirtual().name("rule-files").unstarted(this::watch);
  }

  /**
   * Reads the rule files and starts evaluating them. The ports must stay open until the service is
   * closed.
   *
   * @throws RuleFileException if a file is invalid
   */
  public static RuleService open(RuleConfig config, RulePorts ports) {
    RuleService service = new RuleService(config, ports);
    service.load(false);
    service.watcher.start();
    return service;
  }

  /** The groups with their rules, ordered by file and name. */
  public List<GroupStatus> groups() {
    return Stream.concat(
            agents.values().stream().map(agent -> agent.evaluation().status()),
            userRules.stream().filter(rule -> !rule.isEvaluated()).map(UserRule::status))
        .sorted(
            Comparator.comparing((GroupStatus status) -> status.group().file())
                .thenComparing(status -> status.group().name()))
        .toList();
  }

  /** The groups that are neither paused nor invalid. */
  public Stream<RuleGroup> evaluatedGroups() {
    return agents.values().stream().map(agent -> agent.evaluation().group());
  }

  /** The groups with a rule whose last evaluation a query limit has prevented. */
  public List<GroupStatus> limitedGroups() {
    return limited.list();
  }

  /** The default evaluation interval of groups. */
  public Duration interval() {
    return config.interval();
  }

  public RuleCounts counts() {
    return counts;
  }

  /** The problem with the current files; empty if they are in use. */
  public String problem() {
    return problem;
  }

  /**
   * Reloads the files, even if they are unchanged.
   *
   * @throws RuleFileException if a file is invalid; the previous rules then stay in use
   */
  public void reload() {
    load(true);
  }

  private void load(boolean isRunning) {
    groupsLock.lock();
    try {
      versions = files.versions();
      fileGroups = files.read(versions.keySet());
      use(isRunning);
      problem = "";
    } catch (RuleFileException e) {
      problem = String.valueOf(e.getMessage());
      throw e;
    } finally {
      groupsLock.unlock();
    }
  }

  /**
   * Replaces the user-created rules. New and changed rules do not wait for their schedules.
   *
   * @param isRunning whether user-created rules were loaded before, so that no state needs
   *     restoring
   */
  public void use(List<UserRule> rules, boolean isRunning) {
    groupsLock.lock();
    try {
      userRules = List.copyOf(rules);
      use(isRunning);
    } finally {
      groupsLock.unlock();
    }
  }

  /**
   * Switches to the current groups. Unchanged groups keep running; changed groups keep their state.
   *
   * @param isRunning whether the server has evaluated rules before, so that no state needs
   *     restoring
   */
  private void use(boolean isRunning) {
    Set<String> userRuleKeys = new HashSet<>();
    List<RuleGroup> groups = new ArrayList<>(fileGroups);
    userRules.stream()
        .filter(UserRule::isEvaluated)
        .map(UserRule::group)
        .forEach(group -> {
          userRuleKeys.add(group.key());
          groups.add(group);
        });
    ports.series().onRecordings(RuleGroup.recordings(groups));
    Map<String, GroupAgent> earlier = new TreeMap<>(agents);
    Map<String, GroupAgent> next = new TreeMap<>();
    List<GroupEvaluation> changed = new ArrayList<>();
    for (RuleGroup group : groups) {
      GroupAgent agent = earlier.get(group.key());
      if (agent != null && agent.evaluation().group().equals(group)) {
        next.put(group.key(), agent);
        earlier.remove(group.key());
      } else {
        changed.add(new GroupEvaluation(group, ports, config.settings(), isRunning));
      }
    }
    close(earlier.values());
    earlier.values().forEach(agent -> limited.remove(agent.evaluation().group()));
    Map<String, Duration> firstDelays =
        Schedule.firstDelays(
            changed.stream()
                .map(GroupEvaluation::group)
                .filter(group -> userRuleKeys.contains(group.key())));
    for (GroupEvaluation evaluation : changed) {
      String key = evaluation.group().key();
      GroupAgent replaced = earlier.remove(key);
      if (replaced != null) {
        ended.add(new Ended(ports.clock().millis(), evaluation.takeOver(replaced.evaluation())));
      }
      next.put(
          key,
          GroupAgent.start(
              evaluation, ports, counts, limited, Optional.ofNullable(firstDelays.get(key))));
    }
    earlier.values().forEach(this::abandon);
    agents = next;
    log.info("rules loaded: {} groups, {} of them new or changed", next.size(), changed.size());
  }

  private void abandon(GroupAgent agent) {
    long now = ports.clock().millis();
    ended.add(new Ended(now, agent.evaluation().endAlerts()));
    long interval = agent.evaluation().group().interval().toMillis();
    abandoned.add(agent.evaluation().series(), now, now + 2 * interval);
  }

  private static void close(Collection<GroupAgent> agents) {
    agents.forEach(GroupAgent::stop);
    agents.forEach(GroupAgent::close);
  }

  private void watch() {
    try {
      while (!closing.await(WATCH_INTERVAL.toMillis(), MILLISECONDS)) {
        refresh();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reloads the files if they have changed, and marks abandoned series stale. */
  void refresh() {
    releaseEnded(Alert.RESOLVED_RETENTION);
    groupsLock.lock();
    try {
      if (!files.versions().equals(versions)) {
        reload();
      }
      abandoned.endDue(ports);
    } catch (RuleFileException e) {
      log.error("reloading rule files failed; the previous rules stay active: {}", e.getMessage());
    } catch (RuntimeException e) {
      // Outermost loop of the thread: the next check may succeed.
      log.warn("checking rule files for changes failed; will retry", e);
    } finally {
      groupsLock.unlock();
    }
  }

  private void releaseEnded(Duration age) {
    long now = ports.clock().millis();
    ended.removeIf(one -> {
      boolean isDue = Math.abs(now - one.unixMillis) >= age.toMillis();
      if (isDue) {
        one.release.run();
      }
      return isDue;
    });
  }

  /** Stops all evaluations, each after its current rule. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(watcher);
    close(agents.values());
    releaseEnded(Duration.ZERO);
  }
}
