package io.heliograph.storage.summary;

import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.PageReader;
import java.util.function.Consumer;

/**
 * The terms of a field that are looked for in all of the history, such as trace IDs. Among that
 * many terms the hashes of the index collide, so a summary has another hash of these. Stateless.
 */
public interface Identifiers {

  /** Those of a store that has no such field. */
  Identifiers NONE =
      new Identifiers() {
        @Override
        public String field() {
          return "";
        }

        @Override
        public void forEach(PageReader page, Consumer<Bytes> visitor) {}
      };

  /** Of the index; empty if there is none. */
  String field();

  /** Shows all terms that the index has of a page in that field: one a row at most, none empty. */
  void forEach(PageReader page, Consumer<Bytes> visitor);
}
