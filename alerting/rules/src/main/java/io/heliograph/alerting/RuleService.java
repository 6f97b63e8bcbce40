package io.heliograph.alerting;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.alerting.document.MadeRule;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules of one tenant: evaluates the groups of its rule files, and reads the files again when
 * they change. Files in which anything is wrong change nothing. Rules that people made stand beside
 * them, each for itself. Thread-safe.
 */
public final class RuleService implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(RuleService.class);

  private static final Duration WATCH_INTERVAL = Duration.ofSeconds(5);

  private final RuleFiles files;
  private final RuleConfig config;
  private final RulePorts ports;
  private final RuleCounts counts = new RuleCounts();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread watcher;

  /** Held while the groups are changed. */
  private final ReentrantLock changing = new ReentrantLock();

  private final AbandonedSeries abandoned = new AbandonedSeries();

  /** The versions of the files read last, valid or not. */
  private Map<Path, RuleFiles.Version> versions = Map.of();

  /** Guarded by {@code changing}. */
  private List<RuleGroup> ofFiles = List.of();

  private volatile List<MadeRule> made = List.of();

  /** By file and name. */
  private volatile Map<String, GroupAgent> agents = Map.of();

  private volatile String problem = "";

  private RuleService(RuleConfig config, RulePorts ports) {
    this.config = config;
    this.ports = ports;
    this.files = new RuleFiles(config);
    this.watcher = Thread.ofVirtual().name("rule-files").unstarted(this::watch);
  }

  /**
   * Reads the rule files and begins to evaluate them. The ports stay open until this is closed.
   *
   * @throws RuleFileException if something is wrong with the files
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
            made.stream().filter(rule -> !rule.isEvaluated()).map(MadeRule::status))
        .sorted(
            Comparator.comparing((GroupStatus status) -> status.group().file())
                .thenComparing(status -> status.group().name()))
        .toList();
  }

  public RuleCounts counts() {
    return counts;
  }

  /** The problem with the current files; empty if they are in use. */
  public String problem() {
    return problem;
  }

  /**
   * Reads the files again, changed or not.
   *
   * @throws RuleFileException if something is wrong with them; then the rules stay as they are
   */
  public void reload() {
    load(true);
  }

  private void load(boolean isRunning) {
    changing.lock();
    try {
      versions = files.versions();
      ofFiles = files.read(versions.keySet());
      use(isRunning);
      problem = "";
    } catch (RuleFileException e) {
      problem = String.valueOf(e.getMessage());
      throw e;
    } finally {
      changing.unlock();
    }
  }

  /**
   * Goes over to other rules that people made; new and changed ones are evaluated at once.
   *
   * @param isRunning whether these rules were looked at before, so that nothing is to be restored
   */
  public void use(List<MadeRule> rules, boolean isRunning) {
    changing.lock();
    try {
      made = List.copyOf(rules);
      use(isRunning);
    } finally {
      changing.unlock();
    }
  }

  /**
   * Goes over to other groups. Unchanged groups go on; changed ones keep their state.
   *
   * @param isRunning whether the server has evaluated rules before, so that nothing is to be
   *     restored
   */
  private void use(boolean isRunning) {
    Set<String> keys = new HashSet<>();
    List<RuleGroup> groups = new ArrayList<>(ofFiles);
    made.stream()
        .filter(MadeRule::isEvaluated)
        .map(MadeRule::group)
        .forEach(group -> {
          keys.add(group.key());
          groups.add(group);
        });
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
    for (GroupEvaluation evaluation : changed) {
      String key = evaluation.group().key();
      GroupAgent replaced = earlier.remove(key);
      if (replaced != null) {
        evaluation.takeOver(replaced.evaluation());
      }
      next.put(key, GroupAgent.start(evaluation, ports, counts, keys.contains(key)));
    }
    earlier.values().forEach(this::abandon);
    agents = next;
    log.info("rules in use: {} groups, {} of them new or changed", next.size(), changed.size());
  }

  private void abandon(GroupAgent agent) {
    agent.evaluation().endAlerts();
    long now = ports.clock().millis();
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
        look();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads the files if they have changed, and ends series that are given no more. */
  void look() {
    changing.lock();
    try {
      if (!files.versions().equals(versions)) {
        reload();
      }
      abandoned.endDue(ports);
    } catch (RuleFileException e) {
      log.error("rule files not used, the rules stay as they are: {}", e.getMessage());
    } catch (RuntimeException e) {
      // The outermost loop of the thread: the next look may go well.
      log.warn("rule files were not looked at", e);
    } finally {
      changing.unlock();
    }
  }

  /** Stops all evaluations, each after the rule that it is at. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(watcher);
    close(agents.values());
  }
}
