package io.heliograph.server.storage;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Maps;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AgentState;
import io.heliograph.ingestlog.Checkpoints;
import io.heliograph.ingestlog.ConsumerAgent;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.query.call.ReadWatermark;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The agents that feed the stores from the log, one per store and log partition, and their
 * progress. Thread-safe.
 */
public final class ConsumerAgents implements ReadWatermark, AutoCloseable {

  /** The polling interval of a waiting flush. */
  private static final Duration FLUSH_POLL = Duration.ofMillis(50);

  /** How long a snapshot waits for checkpoints. */
  private static final Duration SNAPSHOT_CHECKPOINT_TIMEOUT = Duration.ofSeconds(10);

  /** How long a snapshot waits for a store to finish its current frame. */
  private static final Duration SNAPSHOT_FRAME_TIMEOUT = Duration.ofSeconds(30);

  /** A commit or a burst can delay a store by this much. */
  private static final Duration USUAL_LAG = Duration.ofSeconds(5);

  private final IngestLog log;
  private final DeadLetterDirectory setAside;
  private final LongSupplier nanoTime;
  private final List<ConsumerAgent> agents = new ArrayList<>();

  private ConsumerAgents(IngestLog log, DeadLetterDirectory setAside, LongSupplier nanoTime) {
    this.log = log;
    this.setAside = setAside;
    this.nanoTime = nanoTime;
  }

  /**
   * Starts an agent for each consumer on each partition.
   *
   * @param setAside the dead-letter directory. Frames that an earlier build failed to apply are
   *     retried
   */
  public static ConsumerAgents start(
      IngestLog log,
      List<? extends LogConsumer> consumers,
      DeadLetterDirectory setAside,
      LongSupplier nanoTime) {
    return start(log, consumers, setAside, nanoTime, () -> setAside.replay(log, consumers));
  }

  /**
   * Starts the agents without retrying dead-lettered frames: on a shared log, every server would
   * append the same frame again.
   */
  public static ConsumerAgents startWithoutRetries(
      IngestLog log,
      List<? extends LogConsumer> consumers,
      DeadLetterDirectory setAside,
      LongSupplier nanoTime) {
    return start(log, consumers, setAside, nanoTime, () -> {});
  }

  private static ConsumerAgents start(
      IngestLog log,
      List<? extends LogConsumer> consumers,
      DeadLetterDirectory setAside,
      LongSupplier nanoTime,
      Runnable beforeFirstFrame) {
    ConsumerAgents started = new ConsumerAgents(log, setAside, nanoTime);
    Checkpoints checkpoints = new Checkpoints(log, setAside);
    consumers.forEach(checkpoints::register);
    beforeFirstFrame.run();
    boolean succeeded = false;
    try {
      for (LogConsumer consumer : consumers) {
        for (int partition = 0; partition < log.partitions(); partition++) {
          started.agents.add(
              ConsumerAgent.start(
                  log, partition, consumer, checkpoints, ConsumerAgent.Options.DEFAULT, nanoTime));
        }
      }
      succeeded = true;
      return started;
    } finally {
      if (!succeeded) {
        started.close();
      }
    }
  }

  @Override
  public LogEnds acknowledged() {
    return new LogEnds(
        IntStream.range(0, log.partitions())
            .mapToObj(partition -> new LogPosition(partition, log.endOffset(partition)))
            .toList());
  }

  @Override
  public List<StoreProgress> stores() {
    return agents.stream()
        .map(ConsumerAgent::name)
        .distinct()
        .map(store ->
            new StoreProgress(
                store,
                ends(store, ConsumerAgent::appliedOffset),
                ends(store, ConsumerAgent::checkpointedOffset)))
        .toList();
  }

  @Override
  public ReadWatermark of(String store) {
    ConsumerAgents view = new ConsumerAgents(log, setAside, nanoTime);
    agents.stream().filter(agent -> agent.name().equals(store)).forEach(view.agents::add);
    return view.agents.isEmpty() ? this : view;
  }

  private LogEnds ends(String store, ToLongFunction<ConsumerAgent> offset) {
    return new LogEnds(
        agents.stream()
            .filter(agent -> agent.name().equals(store))
            .map(agent -> new LogPosition(agent.partition(), offset.applyAsLong(agent)))
            .toList());
  }

  @Override
  public Map<String, String> behind() {
    Map<String, String> behind = new LinkedHashMap<>();
    for (ConsumerAgent agent : agents) {
      if (!agent.hasCaughtUp()) {
        behind.put(agent.name(), ConsumerAgent.behindWarning(agent.name()));
      }
    }
    return behind;
  }

  @Override
  public boolean awaitApplied(Duration timeout) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    Optional<LogEnds> targets = acknowledgedByAny(deadline);
    return targets.isPresent() && awaitApplied(targets.get(), remaining(deadline));
  }

  /** The end of the frames that any server has acknowledged; empty on timeout. */
  private Optional<LogEnds> acknowledgedByAny(long deadlineNanos) throws InterruptedException {
    List<LogPosition> ends = new ArrayList<>();
    for (int partition = 0; partition < log.partitions(); partition++) {
      OptionalLong end = log.acknowledgedOffset(partition, remaining(deadlineNanos));
      if (end.isEmpty()) {
        return Optional.empty();
      }
      ends.add(new LogPosition(partition, end.getAsLong()));
    }
    return Optional.of(new LogEnds(ends));
  }

  @Override
  public boolean awaitApplied(LogEnds targets, Duration timeout) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    for (ConsumerAgent agent : agents) {
      if (!agent.awaitApplied(targets.end(agent.partition()), remaining(deadline))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean awaitDeletions(String tenant, Duration timeout) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    try {
      for (ConsumerAgent agent : agents) {
        agent.replayedDeletions(tenant).get(remaining(deadline).toNanos(), TimeUnit.NANOSECONDS);
      }
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  private Duration remaining(long deadlineNanos) {
    return Duration.ofNanos(Math.max(0, deadlineNanos - nanoTime.getAsLong()));
  }

  @Override
  public boolean flush(Duration timeout) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    LogEnds targets = acknowledgedByAny(deadline).orElse(null);
    if (targets == null || !awaitApplied(targets, remaining(deadline))) {
      return false;
    }
    return checkpoint(agent -> targets.end(agent.partition()), deadline);
  }

  /** Requests a checkpoint of each store that has applied the frames below an offset. */
  void wantCheckpoint(long offset) {
    agents.stream()
        .filter(agent -> agent.checkpointedOffset() < offset && agent.appliedOffset() >= offset)
        .forEach(ConsumerAgent::wantCheckpoint);
  }

  private boolean checkpoint(ToLongFunction<ConsumerAgent> target, long deadline)
      throws InterruptedException {
    while (true) {
      List<ConsumerAgent> pending =
          agents.stream()
              .filter(agent -> agent.checkpointedOffset() < target.applyAsLong(agent))
              .toList();
      if (pending.isEmpty()) {
        return true;
      }
      if (nanoTime.getAsLong() - deadline >= 0) {
        return false;
      }
      // Request again each time: a checkpoint in progress may have started too early.
      pending.forEach(ConsumerAgent::wantCheckpoint);
      Thread.sleep(FLUSH_POLL);
    }
  }

  /**
   * Links the files of all stores, each as of its own checkpoint. A checkpoint is requested first,
   * so that the copy has little to replay; for a slow store, the previous one is used.
   *
   * @return for each store, an offset below which its snapshot needs no frame
   * @throws IOException if a store has failed or is stalled, or on a disk error
   * @throws io.heliograph.base.file.StorageException if a store has known corruption
   */
  Map<String, Long> snapshot(FileLinks links) throws IOException, InterruptedException {
    checkState(
        log.partitions() == 1,
        "invalid number of log partitions: %s (expected: 1)",
        log.partitions());
    requireRunning();
    Map<ConsumerAgent, Long> applied = Maps.toMap(agents, ConsumerAgent::appliedOffset);
    checkpoint(
        agent -> applied.getOrDefault(agent, 0L),
        nanoTime.getAsLong() + SNAPSHOT_CHECKPOINT_TIMEOUT.toNanos());
    Map<String, Long> offsets = new LinkedHashMap<>();
    // Unused stores come last, when the positions of the others' copies can no longer advance.
    List<ConsumerAgent> unused = agents.stream().filter(ConsumerAgent::isUnused).toList();
    for (ConsumerAgent agent : agents) {
      if (!unused.contains(agent)) {
        snapshot(agent, links, offsets);
      }
    }
    for (ConsumerAgent agent : unused) {
      if (!canOmit(agent)) {
        snapshot(agent, links, offsets);
      }
    }
    return offsets;
  }

  private void snapshot(ConsumerAgent agent, FileLinks links, Map<String, Long> offsets)
      throws IOException, InterruptedException {
    requireRunning();
    offsets.put(agent.name(), agent.checkpointedOffset());
    agent.snapshot(links, SNAPSHOT_FRAME_TIMEOUT);
  }

  /**
   * The copy starts an omitted store at another store's position, so it must be unused up to there.
   */
  private boolean canOmit(ConsumerAgent agent) throws InterruptedException {
    long offset = agents.stream().mapToLong(ConsumerAgent::checkpointedOffset).max().orElse(0);
    return agent.awaitApplied(offset, SNAPSHOT_CHECKPOINT_TIMEOUT) && agent.isUnused();
  }

  private void requireRunning() throws IOException {
    Map<String, String> errors = errors();
    if (!errors.isEmpty()) {
      throw new IOException("not all stores are running: " + errors);
    }
  }

  /** How far a store is behind the log; zero within {@link #USUAL_LAG}. */
  public Duration lag(String store, long nowUnixNanos) {
    return agents.stream()
        .filter(agent -> agent.name().equals(store))
        .map(agent -> agent.lag(nowUnixNanos))
        .filter(lag -> lag.compareTo(USUAL_LAG) > 0)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** The messages of {@link #blockers}. */
  public Map<String, String> errors() {
    return new LinkedHashMap<>(Maps.transformValues(blockers(), Blocker::message));
  }

  /** The errors of stalled or failed agents, by store name; empty while all are running. */
  public Map<String, Blocker> blockers() {
    Map<String, Blocker> errors = new LinkedHashMap<>();
    for (ConsumerAgent agent : agents) {
      switch (agent.state()) {
        case AgentState.Running ignored -> {}
        case AgentState.Closed ignored -> {}
        case AgentState.Stalled stalled ->
            errors.put(
                agent.name(),
                new Blocker(
                    "stalled at " + stalled.position() + ": " + stalled.cause(),
                    Remedy.RETRY_STORE));
        case AgentState.Failed failed ->
            errors.put(
                agent.name(),
                new Blocker(
                    "failed at " + failed.position() + ": " + failed.cause(),
                    Remedy.RESTART_STORE));
      }
    }
    return errors;
  }

  /** The stores whose agents have failed permanently. */
  public Set<String> failed() {
    return agents.stream()
        .filter(agent -> agent.state() instanceof AgentState.Failed)
        .map(ConsumerAgent::name)
        .collect(Collectors.toSet());
  }

  /** The dead-lettered frames by store, with one human-readable line each. */
  public Map<String, List<String>> setAside() {
    return setAside.summaries();
  }

  /** Stops every agent after its current frame. */
  @Override
  public void close() {
    agents.forEach(ConsumerAgent::close);
  }
}
