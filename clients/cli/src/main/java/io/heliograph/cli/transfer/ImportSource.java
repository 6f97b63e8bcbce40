package io.heliograph.cli.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data of an import, as a sequence of write requests. Used by one thread at a time, except that
 * {@link #unsent} may run while {@link #next} reads ahead.
 */
public interface ImportSource extends Closeable {

  /** Identifies the data. An import resumes only from a state file with the same identity. */
  String identity();

  /** The name of an item in messages, such as {@code span}. */
  String noun();

  /**
   * Prepares to read.
   *
   * @param position an earlier result of this method or of {@link Batch#end}; empty for a new
   *     import
   * @return the position of the first batch, which is saved before that batch is sent
   */
  String start(String position) throws IOException, InterruptedException;

  /** False if the source finds out by itself what an earlier run has sent. */
  default boolean resumesFromPosition() {
    return true;
  }

  /** Returns the next batch; empty at the end. */
  Optional<Batch> next() throws IOException, InterruptedException;

  /**
   * Returns the part of a batch that the target lacks. Called if an earlier attempt may have stored
   * it: after a resume, a timeout or a server error.
   *
   * @param storedItems the number of items that the target has accepted in earlier batches
   */
  default Optional<Batch> unsent(Batch batch, long storedItems) {
    return Optional.of(batch);
  }

  /** Counts the items on both sides, after the last batch. */
  List<Count> compare() throws IOException, InterruptedException;

  @Override
  default void close() throws IOException {}

  /**
   * One HTTP POST to the target's query port.
   *
   * @param end the position after this batch
   * @param progress the fraction of the import that is done after this batch, 0 to 1
   */
  @SuppressWarnings("ArrayRecordComponent") // The body is large, and batches are never compared.
  record Batch(
      String path,
      Map<String, String> headers,
      byte[] body,
      long items,
      String end,
      double progress) {}

  /** A number that must be the same on both sides. */
  record Count(String subject, long source, long target) {}
}
