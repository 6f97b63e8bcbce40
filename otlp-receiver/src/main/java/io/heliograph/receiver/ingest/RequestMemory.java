package io.heliograph.receiver.ingest;

import io.heliograph.receiver.ingest.RequestBuffer.Fill;

/**
 * One request's share of the bytes in flight, from its first byte to its response. Thread-safe.
 *
 * <p>Each received byte counts {@value #COPIES} times, so that a request that has arrived is not
 * rejected later for lack of memory.
 */
public final class RequestMemory {

  /*
   * Most of a request is in memory twice most of the time. With gRPC it is in the network buffers
   * and in the array that it is read into. With HTTP it is in the outgrown array and in the larger
   * one. A compressed or translated request exists in both forms, which are counted separately.
   * Every request also exists in the log's compressed form until it is durable.
   *
   * For a 41 MB request, the receiver's threads allocate in total: 88 MB with gRPC, 179 MB with
   * gRPC and gzip, 193 MB with HTTP, 200 MB with HTTP and gzip, and 220 MB with chunked HTTP. With
   * eight concurrent clients sending such requests, the heap after a full collection peaked at 175
   * MB, compared with 274 MB when each byte counted once.
   */
  private static final int COPIES = 2;

  private final InFlightBytes inFlight;

  /** The bytes reserved for current buffers. */
  private long usedBytes;

  /** The bytes kept reserved for the next buffer. */
  private long keptBytes;

  public RequestMemory(InFlightBytes inFlight) {
    this.inFlight = inFlight;
  }

  /** Counts {@code length} more bytes of the request, or returns the reason and counts nothing. */
  public synchronized Fill reserve(long length) {
    long requiredBytes = COPIES * length;
    if (usedBytes + requiredBytes > inFlight.requestBytesMax()) {
      return Fill.TOO_LARGE;
    }
    long additionalBytes = Math.max(0, requiredBytes - keptBytes);
    if (!inFlight.tryReserve(additionalBytes, usedBytes + keptBytes)) {
      return Fill.OVERLOADED;
    }
    usedBytes += requiredBytes;
    keptBytes += additionalBytes - requiredBytes;
    return Fill.COMPLETE;
  }

  /** Releases bytes that {@link #reserve} reserved. */
  public synchronized void release(long length) {
    usedBytes -= COPIES * length;
    inFlight.release(COPIES * length);
  }

  /** Keeps bytes from {@link #reserve} reserved for the buffer that they are copied to next. */
  public synchronized void keep(long length) {
    usedBytes -= COPIES * length;
    keptBytes += COPIES * length;
  }

  /** Releases the kept bytes that were not reused. */
  public synchronized void releaseKept() {
    inFlight.release(keptBytes);
    keptBytes = 0;
  }
}
