package io.heliograph.documentstore;

import static io.heliograph.documentstore.FedStore.TENANT;

import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogConsumerContractTest;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The document store meets the log consumer contract. */
class DocumentStoreContractTest extends LogConsumerContractTest {

  private static final int DOCUMENTS = 5;

  @Override
  protected OpenStore open(Path directory, VirtualClock clock) {
    DocumentStore store = DocumentStore.open(directory, clock::nanoTime);
    return new OpenStore() {
      @Override
      public LogConsumer consumer() {
        return store.consumer();
      }

      @Override
      public Object content() {
        return DocumentStoreContractTest.content(store);
      }

      @Override
      public List<String> missing(long startUnixNanos, long endUnixNanos) {
        return store.missing(startUnixNanos, endUnixNanos);
      }

      @Override
      public void close() {
        store.close();
      }
    };
  }

  private static Map<String, String> content(DocumentStore store) {
    Map<String, String> content = new TreeMap<>();
    for (int i = 0; i < DOCUMENTS; i++) {
      DocumentKey key = FedStore.dashboard("d" + i);
      for (DocumentVersion version : store.versions(TENANT, key)) {
        Document read = store.read(TENANT, key, version.version()).orElseThrow();
        content.put(key + " " + version.version(), read.toString());
      }
    }
    return content;
  }

  /** Some changes are rejected, some are deletions. */
  @Override
  protected IngestFrame frame(long number, long receivedUnixNanos) {
    String json = number % 11 == 0 ? null : "{\"title\": \"" + number + "\"}";
    return new DocumentChange(
            FedStore.dashboard("d" + number % DOCUMENTS), number / DOCUMENTS, "ann", json)
        .toFrame(TENANT, receivedUnixNanos, new UUID(1, number));
  }
}
