package io.heliograph.kafkalog;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.IngestLogContractTest;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;

/** The contract of logs, with a cluster in memory. */
class KafkaIngestLogContractTest extends IngestLogContractTest {

  private final FakeKafka kafka = new FakeKafka();
  private final Path bookmark = FaultFileSystem.create().path("/bookmark");

  @Override
  protected IngestLog open() {
    return KafkaIngestLog.open(kafka.config("log"), bookmark, Progress.NONE);
  }

  @Override
  protected boolean isLocal() {
    return false;
  }
}
