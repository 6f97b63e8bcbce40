package io.heliograph.receiver.ingest;

import io.heliograph.receiver.ingest.RequestBuffer.Fill;

/**
 * The memory that a step needs besides its buffers, such as for decoded strings. It counts towards
 * the bytes in flight until the step ends. Confined to one thread.
 */
public final class WorkingMemory implements AutoCloseable {

  private final RequestMemory memory;
  private long bytes;

  /**
   * @param request any buffer of the request
   */
  public WorkingMemory(RequestBuffer request) {
    this.memory = request.memory();
  }

  public Fill add(long more) {
    Fill fill = memory.reserve(more);
    bytes += fill == Fill.COMPLETE ? more : 0;
    return fill;
  }

  @Override
  public void close() {
    memory.release(bytes);
  }
}
