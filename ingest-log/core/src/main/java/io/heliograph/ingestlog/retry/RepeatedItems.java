package io.heliograph.ingestlog.retry;

import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.wire.ItemRewriter;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import java.util.BitSet;

/**
 * The items of one request that a store has already received in other requests, or earlier in this
 * one. Confined to the consumer's thread.
 */
final class RepeatedItems implements ItemDigests.Sink {

  /** Digests are looked up in batches, so that their cache misses overlap. */
  private static final int BATCH_ITEMS = 128;

  private final long[] hashes = new long[BATCH_ITEMS];
  private final int[] tags = new int[BATCH_ITEMS];
  private final int[] places = new int[BATCH_ITEMS];
  private int length;

  private final BitSet found = new BitSet(0);
  private final DigestWindow window;
  private final long salt;
  private final long receivedUnixNanos;
  private int itemCount;

  /** Adds a request's digests to a window. */
  RepeatedItems(IngestFrame request, DigestWindow window) {
    this.window = window;
    salt = window.salt(request.tenant());
    receivedUnixNanos = request.receivedUnixNanos();
    try {
      itemCount = new ItemDigests().read(request, this);
      lookUp();
    } catch (MalformedOtlpException e) {
      // The store reports the frame, and keeps the items that it can read.
      found.clear();
    }
  }

  /** The places of the repeated items. */
  BitSet places() {
    return found;
  }

  /** Whether all items of the request are repeated. */
  boolean areAll() {
    return !found.isEmpty() && found.nextClearBit(0) == itemCount;
  }

  @Override
  public void digest(int item, long hash, int tag) {
    hashes[length] = hash ^ salt;
    tags[length] = tag;
    places[length++] = item;
    if (length == BATCH_ITEMS) {
      lookUp();
    }
  }

  private void lookUp() {
    window.prefetch(hashes, length);
    for (int i = 0; i < length; i++) {
      if (!window.add(hashes[i], tags[i], receivedUnixNanos)) {
        found.set(places[i]);
      }
    }
    length = 0;
  }

  /** Returns a request without the items at some places. */
  static IngestFrame without(IngestFrame request, BitSet places) {
    ItemRewriter.Editor others =
        new ItemRewriter.Editor() {
          private int place;

          @Override
          public void write(WireCursor item, WireWriter out) {
            if (!places.get(place++)) {
              out.bytes(item.tag(), item.array(), item.offset(), item.length());
            }
          }
        };
    WireWriter out = new WireWriter(request.payloadLength());
    ItemRewriter.rewrite(
        request.payload(), request.payloadOffset(), request.payloadLength(), others, out);
    return request.withPayload(out.array(), 0, out.size());
  }
}
