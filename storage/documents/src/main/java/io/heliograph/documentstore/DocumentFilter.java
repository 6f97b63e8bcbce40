package io.heliograph.documentstore;

/**
 * Removes content that an earlier release accepted, but that must not be kept. The store filters
 * its files when it opens them, and each change in the log. Versions keep their numbers, times and
 * authors, so replicas agree whenever they were upgraded. Thread-safe.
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

  /** The JSON to keep. Must be idempotent, depend only on the JSON, and accept invalid JSON. */
  String filter(String tenant, Document document);
}
