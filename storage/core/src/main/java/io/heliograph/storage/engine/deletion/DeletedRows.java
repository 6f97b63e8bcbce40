package io.heliograph.storage.engine.deletion;

import java.util.List;

/**
 * The outcome of a deletion.
 *
 * @param count rows that are gone
 * @param unread what is damaged, each with its file or directory: such rows may be there still
 */
public record DeletedRows(long count, List<String> unread) {
  public DeletedRows {
    unread = List.copyOf(unread);
  }
}
