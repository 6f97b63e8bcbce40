package io.heliograph.objectstore;

import java.util.concurrent.atomic.LongAdder;

/** Accumulates the {@link RequestCounts} of a store. Thread-safe. */
public final class RequestCounter {

  private final LongAdder writes = new LongAdder();
  private final LongAdder lists = new LongAdder();
  private final LongAdder reads = new LongAdder();
  private final LongAdder deletes = new LongAdder();
  private final LongAdder writtenBytes = new LongAdder();
  private final LongAdder readBytes = new LongAdder();

  public void countWrite(long sizeBytes) {
    writes.increment();
    writtenBytes.add(sizeBytes);
  }

  public void countList() {
    lists.increment();
  }

  public void countRead() {
    reads.increment();
  }

  public void countReadBytes(long bytes) {
    readBytes.add(bytes);
  }

  public void countDelete() {
    deletes.increment();
  }

  public RequestCounts counts() {
    return new RequestCounts(
        writes.sum(), lists.sum(), reads.sum(), deletes.sum(), writtenBytes.sum(), readBytes.sum());
  }
}
