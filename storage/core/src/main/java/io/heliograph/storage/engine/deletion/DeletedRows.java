package io.heliograph.storage.engine.deletion;

import java.util.List;

/**
 * The outcome of a deletion.
 *
 * @param count the number of deleted rows
 * @param unread warnings about data that may still match, such as corrupt files
 */
public record DeletedRows(long count, List<String> unread) {
  public DeletedRows {
    unread = List.copyOf(unread);
  }
}
