package io.heliograph.documentstore;

/**
 * Changes the JSON of documents, such as to remove content that must not be kept. Versions keep
 * their numbers, times and authors, so replicas agree on the outcome of later changes. Thread-safe.
 */
public interface DocumentFilter {

  DocumentFilter NONE =
      new DocumentFilter() {
        @Override
        public boolean appliesTo(DocumentKey key) {
          return false;
        }

        @Override
        public String filter(String tenant, Document document) {
          return document.json();
        }
      };

  boolean appliesTo(DocumentKey key);

  /**
   * The JSON to keep. Must be idempotent, depend only on its arguments, and accept invalid JSON.
   */
  String filter(String tenant, Document document);
}
