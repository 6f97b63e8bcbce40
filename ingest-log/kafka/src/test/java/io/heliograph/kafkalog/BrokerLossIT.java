package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.testkit.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests clean and unclean restarts of brokers. */
@Timeout(300)
class BrokerLossIT {

  private static LocalBrokers brokers;

  private KafkaLogConfig config;

  @TempDir private Path directory;

  @BeforeAll
  static void startBrokers(@TempDir Path data) {
    brokers = LocalBrokers.start(data, 3);
  }

  @AfterAll
  static void stopBrokers() {
    brokers.close();
  }

  @BeforeEach
  void chooseTopic() {
    config = Topics.newTopic(brokers);
  }

  private KafkaIngestLog open(Progress progress) {
    return KafkaIngestLog.open(config, directory.resolve("bookmark"), progress);
  }

  /** The leader is the first. */
  private static List<Integer> replicas(KafkaIngestLog log) {
    return await()
        .atMost(Topics.TIMEOUT)
        .until(log::topicState, Optional::isPresent)
        .orElseThrow()
        .replicas()
        .stream()
        .sorted(Comparator.comparing(replica -> !replica.isLeader()))
        .map(TopicState.Replica::brokerId)
        .toList();
  }

  @Test
  void leader_stopsUnderLoad_everyFrameIsThereOnce_alsoAfterARestart() {
    Progress progress;
    try (KafkaIngestLog log = open(Progress.NONE)) {
      int leader = replicas(log).getFirst();
      CompletableFuture<Void> stopped =
          CompletableFuture.runAsync(() -> brokers.stop(leader), Thread::startVirtualThread);
      List<Long> ids = new ArrayList<>();
      for (int after = 0; after < 3; after += stopped.isDone() ? 1 : 0) {
        List<CompletableFuture<AppendResult>> results = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
          ids.add((long) ids.size());
          results.add(log.append(TestFrames.frame(ids.getLast())));
        }
        assertThat(results).allMatch(result -> result.join() instanceof AppendResult.Appended);
      }
      stopped.join();
      brokers.start(leader);

      assertThat(LogContents.read(log, 0).ids().values()).containsExactlyElementsOf(ids);
      assertThat(log.failure()).isEmpty();
      progress = Topics.atEndOf(log);
    }
    open(progress).close();
  }

  /** Batches are in flight to the old leader while later ones can go to the new one. */
  @Test
  void leader_movesUnderLoad_acknowledgementsStayInOrder() throws Exception {
    try (KafkaIngestLog log = open(Progress.NONE);
        Admin admin = KafkaClients.admin(config)) {
      List<Integer> replicas = new ArrayList<>(replicas(log));
      List<AppendResult> results = Collections.synchronizedList(new ArrayList<>());
      AtomicLong sent = new AtomicLong();
      try (ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor()) {
        var _ =
            sender.scheduleWithFixedDelay(
                () -> log.append(TestFrames.frame(sent.getAndIncrement()), results::add),
                0,
                1,
                TimeUnit.MILLISECONDS);
        for (int move = 0; move < Rounds.of(6, 15); move++) {
          Collections.rotate(replicas, 1);
          moveLeader(admin, replicas);
          long before = sent.get();
          await()
              .pollInterval(Duration.ofMillis(10))
              .atMost(Topics.TIMEOUT)
              .until(() -> results.size() > before);
        }
      }
      await().atMost(Topics.TIMEOUT).until(() -> results.size() == sent.get());

      assertThat(log.failure()).isEmpty();
      assertThat(results)
          .map(result -> ((AppendResult.Appended) result).position().offset())
          .isSorted();
    }
  }

  private void moveLeader(Admin admin, List<Integer> replicas) throws Exception {
    TopicPartition partition = Topics.partition(config);
    admin
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
        .all()
        .get();
    // A broker that another test has stopped may not be in sync yet.
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Topics.TIMEOUT)
        .ignoreExceptions()
        .until(() -> elect(admin, ElectionType.PREFERRED));
  }

  @Test
  void uncleanElection_isReported_whileRunningAndAtTheNextStart() throws Exception {
    Progress progress;
    List<Integer> replicas;
    try (KafkaIngestLog log = open(Progress.NONE);
        Admin admin = KafkaClients.admin(config)) {
      replicas = replicas(log);
      int stale = replicas.getLast();
      brokers.stop(stale);
      LongStream.range(0, 20).forEach(id -> Topics.append(log, id));
      progress = Topics.atEndOf(log);
      brokers.stop(replicas.get(1));
      brokers.stop(replicas.get(0));
      brokers.start(stale);
      await()
          .atMost(Topics.TIMEOUT)
          .ignoreExceptions()
          .until(() -> elect(admin, ElectionType.UNCLEAN));
      brokers.start(replicas.get(0));
      brokers.start(replicas.get(1));

      await()
          .atMost(Topics.TIMEOUT)
          .untilAsserted(() ->
              assertThat(log.failure().map(Blocker::message).orElse(""))
                  .contains("unclean leader"));
      assertThat(log.append(TestFrames.frame(20)).join()).isInstanceOf(AppendResult.Rejected.class);
      assertThat(log.acknowledgedOffset(0, Topics.TIMEOUT)).isEmpty();
    }

    assertThatThrownBy(() -> open(progress)).hasMessageContaining("unclean leader");
    // Once the topic grows past that offset again, only the epoch reveals the loss.
    try (KafkaIngestLog other =
        KafkaIngestLog.open(config, directory.resolve("other"), Progress.NONE)) {
      LongStream.range(0, 30).forEach(id -> Topics.append(other, id));
    }
    assertThatThrownBy(() -> open(progress)).hasMessageContaining("unclean leader");
  }

  private boolean elect(Admin admin, ElectionType type) throws Exception {
    TopicPartition partition = Topics.partition(config);
    Optional<Throwable> error =
        admin
            .electLeaders(type, Set.of(partition))
            .partitions()
            .get()
            .getOrDefault(partition, Optional.empty());
    return error.isEmpty() || error.get() instanceof ElectionNotNeededException;
  }
}
