package io.heliograph.storage.engine.deletion;

import java.util.List;

/**
 * The outcome of a deletion.
 *
 * @param count the number of deleted rows
 * @param unread descriptions of corrupt files or directories, which may still contain matching rows
 */
public record DeletedRows(long count, List<String> unread) {
  public DeletedRows {
    unread = List.copyOf(unread);
  }
}
