package io.heliograph.wire.trace;

import io.heliograph.wire.Slice;

/** A span's values of the {@link PeerKeys}, by rank. A value is decoded only when it is read. */
public interface PeerAttributes {

  /** The keys that the span has, as a bit per rank. */
  int ranks();

  /** Points {@code into} at the key's string. Returns false if the value has another type. */
  boolean text(int rank, Slice into);

  /** The key's integer, or 0 if the value has another type. */
  long integer(int rank);

  /** Whether the key's value is the boolean true. */
  boolean isTrue(int rank);
}
