package io.heliograph.kafkalog;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.IngestLogContractTest;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The contract of logs, with a real broker. */
@Timeout(180)
class KafkaIngestLogContractIT extends IngestLogContractTest {

  private static LocalBrokers brokers;

  private final KafkaLogConfig config = Topics.newTopic(brokers);

  @TempDir private Path directory;

  @BeforeAll
  static void startBroker(@TempDir Path data) {
    brokers = LocalBrokers.start(data, 1);
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
  }

  @Override
  protected IngestLog open() {
    return KafkaIngestLog.open(config, directory.resolve("bookmark"), Progress.NONE);
  }

  @Override
  protected boolean isLocal() {
    return false;
  }
}
