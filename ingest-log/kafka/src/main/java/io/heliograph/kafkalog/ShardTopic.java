package io.heliograph.kafkalog;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.ShardWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the topic of another shard, which that shard's servers have created. Every record must
 * carry the topic's ID and numbering, so frames wait until the first attempt to read those has
 * ended. Thread-safe.
 */
final class ShardTopic implements ShardWriter {

  private static final Logger LOG = LoggerFactory.getLogger(ShardTopic.class);

  /** The producer forgets an unused topic after five minutes, and then fails the next record. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(30);

  private final KafkaLogConfig config;
  private final RenewingProducer producer;
  private final PayloadCompressor compressor;
  private final ShardTopics.Admission admission;
  private final CountDownLatch firstAttempt = new CountDownLatch(1);

  /** The appends that wait for the first attempt. Guarded by itself. */
  private final List<Runnable> waiting = new ArrayList<>();

  private volatile @Nullable Connection connection;
  private volatile String connectError = "";

  /** Null until the current topic has been read. */
  private volatile @Nullable Verdict verdict;

  /**
   * @param admissionError why the topic must not be used; empty if it may be
   */
  private record Verdict(TopicOrigin origin, Optional<String> admissionError) {}

  private record Connection(
      UUID topicId, OffsetMapping numbering, TopicWriter writer, Faults faults) {}

  ShardTopic(
      KafkaLogConfig config,
      RenewingProducer producer,
      PayloadCompressor compressor,
      ShardTopics.Admission admission) {
    this.config = config;
    this.producer = producer;
    this.compressor = compressor;
    this.admission = admission;
  }

  private boolean isFirstAttempt() {
    return firstAttempt.getCount() > 0;
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    frame.requirePayloadAtMost(RecordLayout.PAYLOAD_BYTES_MAX);
    if (isFirstAttempt()) {
      synchronized (waiting) {
        if (isFirstAttempt()) {
          waiting.add(() -> send(frame, listener));
          return;
        }
      }
    }
    send(frame, listener);
  }

  private void send(IngestFrame frame, AppendListener listener) {
    Connection open = connection;
    if (open == null || open.faults().broken() != null || admissionError().isPresent()) {
      listener.completed(TopicWriter.FAILING);
      return;
    }
    byte[] compressed = config.isCompressed() ? compressor.compress(frame) : null;
    open.writer().append(frame, compressed, open.numbering(), 0, listener);
  }

  @Override
  public Optional<AppendResult.Rejected> rejection() {
    // A caller whose waiting frame was just rejected must find the topic rejected too.
    if (isFirstAttempt() && connectError.isEmpty()) {
      return Optional.empty();
    }
    Connection open = connection;
    return open == null || admissionError().isPresent()
        ? Optional.of(TopicWriter.FAILING)
        : open.writer().rejection();
  }

  /** Why frames cannot be written; empty if they can, or if that is not known yet. */
  Optional<String> failure() {
    Connection open = connection;
    return open == null
        ? Optional.of(connectError).filter(error -> !error.isEmpty())
        : Optional.ofNullable(open.faults().broken())
            .map(Blocker::message)
            .or(open.writer()::writeError)
            .or(this::admissionError)
            .map(reason -> config + ": " + reason);
  }

  /** Why the admission has rejected the topic; empty if it has not. */
  Optional<String> admissionError() {
    Verdict known = verdict;
    return known == null ? Optional.empty() : known.admissionError();
  }

  /** Empty until the topic has been read. */
  Optional<TopicOrigin> origin() {
    return Optional.ofNullable(verdict).map(Verdict::origin);
  }

  /** Why the topic is not admitted. Waits for the first attempt to read it. */
  Optional<String> admissionFailure() {
    var _ = Uninterruptibles.awaitUninterruptibly(firstAttempt, ShardTopics.TIMEOUT);
    Verdict known = verdict;
    if (known == null) {
      return Optional.of(connectError.isEmpty() ? config + ": not read yet" : connectError);
    }
    return known.admissionError().map(reason -> config + ": " + reason);
  }

  private void judge(TopicOrigin origin) {
    Optional<String> admissionError = admission.check(config.topic(), origin);
    if (admissionError.isPresent() && !admissionError.equals(admissionError())) {
      LOG.atError()
          .addKeyValue("topic", config.topic())
          .addKeyValue("why", admissionError.get())
          .log("not using a shard's topic");
    }
    verdict = new Verdict(origin, admissionError);
  }

  /**
   * Connects if the topic is new or was recreated. Otherwise writes a mark if the topic is idle or
   * failing: no request is sent to a failing topic, so nothing else would notice its recovery.
   *
   * @param description Kafka's response about the topic
   */
  void maintain(Future<TopicDescription> description) throws InterruptedException {
    try {
      UUID topicId = TopicState.of(description.get()).id();
      Connection open = connection;
      if (open == null || !open.topicId().equals(topicId)) {
        reconnect(open, topicId);
        return;
      }
      origin().ifPresent(this::judge);
      probe(IDLE_MAX);
    } catch (TopicException e) {
      recordConnectError(String.valueOf(e.getMessage()));
    } catch (ExecutionException | KafkaException e) {
      recordConnectError(String.valueOf(TopicException.ofOpening(config, e).getMessage()));
      // The topic may be deleted, or one broker's metadata stale. A write decides.
      probe(Duration.ZERO);
    } finally {
      endFirstAttempt();
    }
  }

  private void probe(Duration idleMax) {
    Connection open = connection;
    if (open != null && open.faults().broken() == null && open.writer().needsProbe(idleMax)) {
      open.writer().write(RecordLayout.mark(open.numbering()), 0, _ -> {});
    }
  }

  private void reconnect(@Nullable Connection old, UUID topicId)
      throws ExecutionException, InterruptedException {
    connection = null;
    if (old != null) {
      verdict = null;
      // Records in flight carry the old topic's ID. Readers skip them, so they must not succeed.
      old.faults()
          .markBroken(new Blocker(config + " was deleted and recreated", Remedy.CHECK_SHARD_TOPIC));
    }
    OffsetMapping numbering;
    try (TopicCursor cursor = new TopicCursor(config, OffsetMapping.tagOf(topicId))) {
      numbering =
          cursor
              .numbering(ShardTopics.TIMEOUT)
              .orElseThrow(
                  () -> new TopicException(config, "no server of the shard has joined it"));
      judge(
          new TopicOrigin(
              topicId, numbering.baseOffset() > 0, cursor.startTime(ShardTopics.TIMEOUT)));
    }
    Faults faults = new Faults();
    TopicWriter writer = new TopicWriter(producer, config.topic(), faults);
    writer.awaitWritten(RecordLayout.mark(numbering), ShardTopics.TIMEOUT);
    connection = new Connection(topicId, numbering, writer, faults);
    connectError = "";
    LOG.atInfo().addKeyValue("topic", config.topic()).log("connected to a shard's topic");
  }

  private void recordConnectError(String error) {
    if (connection == null && connectError.isEmpty()) {
      LOG.atWarn().addKeyValue("why", error).log("cannot connect to a shard's topic; retrying");
    }
    connectError = error;
  }

  /** Sends the waiting frames, or rejects them if there is no connection. */
  void endFirstAttempt() {
    synchronized (waiting) {
      waiting.forEach(Runnable::run);
      waiting.clear();
      firstAttempt.countDown();
    }
  }
}
