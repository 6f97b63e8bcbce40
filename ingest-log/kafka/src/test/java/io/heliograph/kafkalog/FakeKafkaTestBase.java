package io.heliograph.kafkalog;

import io.heliograph.testkit.fs.FaultFileSystem;
import org.junit.jupiter.api.AfterEach;

/** A cluster in memory, and the data directories of servers that use its topic "log". */
abstract class FakeKafkaTestBase {

  /** The base offset of a topic that continues another log. */
  static final long BASE = 1L << 40;

  final FakeKafka kafka = new FakeKafka();
  final KafkaLogConfig config = kafka.config("log");
  final FaultFileSystem disk = FaultFileSystem.create();

  @AfterEach
  void checkThatAllClientsAreClosed() {
    kafka.close();
  }

  /** On a new topic, a claim and a mark take the offsets 0 and 1. */
  KafkaIngestLog open(String server, Progress progress) {
    return KafkaIngestLog.open(config, disk.path("/" + server), progress);
  }

  KafkaIngestLog open() {
    return open("server", Progress.NONE);
  }

  FakeKafka.FakeTopic topic() {
    return kafka.topic(config.topic());
  }

  OffsetMapping numbering(long baseOffset) {
    return new OffsetMapping(topic().id.getLeastSignificantBits(), baseOffset, 0);
  }

  static String awaitFailure(KafkaIngestLog log) {
    FakeKafka.eventually(() -> log.failure().isPresent());
    return log.failure().orElseThrow().message();
  }
}
