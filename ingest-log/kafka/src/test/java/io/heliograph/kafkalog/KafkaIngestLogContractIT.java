package io.heliograph.kafkalog;

import com.google.common.base.Suppliers;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.IngestLogContractTest;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The contract of logs, with a real broker. */
@Timeout(180)
class KafkaIngestLogContractIT extends IngestLogContractTest {

  private static LocalBrokers brokers;

  private final Supplier<KafkaLogConfig> config =
      Suppliers.memoize(KafkaIngestLogContractIT::newTopic);

  @TempDir private Path directory;

  @BeforeAll
  static void startBroker(@TempDir Path data) {
    brokers = LocalBrokers.start(data, 1);
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
  }

  private static KafkaLogConfig newTopic() {
    return Topics.newTopic(brokers);
  }

  @Override
  protected IngestLog open() {
    return KafkaIngestLog.open(config.get(), directory.resolve("bookmark"), Progress.NONE);
  }

  @Override
  protected boolean isLocal() {
    return false;
  }
}
