package io.heliograph.cluster;

/**
 * Who holds the lease, as the heartbeats up to some offset say. No clock has a part in it, so all
 * servers agree. Immutable.
 *
 * @param epoch the offset behind the claim that began it; 0 before the first
 * @param holder the server's name; empty if the lease is free
 * @param sinceUnixNanos when that claim was made
 * @param changedOffset of the last claim, renewal or release that counted; -1 before the first
 */
public record LeaseState(long epoch, String holder, long sinceUnixNanos, long changedOffset) {

  static final LeaseState NEVER_HELD = new LeaseState(0, "", 0, -1);

  boolean isFree() {
    return holder.isEmpty();
  }

  /** The state behind a heartbeat at {@code offset}; this one if its wish does not count. */
  LeaseState after(Heartbeat beat, long offset, long unixNanos) {
    String name = beat.report().identity().name();
    long argument = beat.argument();
    return switch (beat.wish()) {
      case NONE -> this;
      case CLAIM ->
          changedOffset < argument ? new LeaseState(offset + 1, name, unixNanos, offset) : this;
      case RENEW -> {
        if (argument > epoch) {
          // Its claim was before this server's first frame, or in a gap.
          yield new LeaseState(argument, name, unixNanos, offset);
        }
        yield argument == epoch && !isFree()
            ? new LeaseState(epoch, holder, sinceUnixNanos, offset)
            : this;
      }
      case RELEASE -> argument >= epoch ? new LeaseState(argument, "", 0, offset) : this;
    };
  }
}
