package io.heliograph.receiver.loki;

import static io.heliograph.wire.WireType.BITS;
import static io.heliograph.wire.WireType.LENGTH_DELIMITED;
import static io.heliograph.wire.WireType.VARINT;

/** The tags (field number and wire type) of Loki's push messages. */
final class PushTag {

  private PushTag() {}

  /** Tags of logproto.PushRequest. */
  static final class PushRequest {
    static final int STREAMS = 1 << BITS | LENGTH_DELIMITED;

    private PushRequest() {}
  }

  /** Tags of a stream. */
  static final class Stream {
    static final int LABELS = 1 << BITS | LENGTH_DELIMITED;
    static final int ENTRIES = 2 << BITS | LENGTH_DELIMITED;

    private Stream() {}
  }

  /** Tags of an entry. */
  static final class Entry {
    static final int TIMESTAMP = 1 << BITS | LENGTH_DELIMITED;
    static final int LINE = 2 << BITS | LENGTH_DELIMITED;
    static final int STRUCTURED_METADATA = 3 << BITS | LENGTH_DELIMITED;

    private Entry() {}
  }

  /** Tags of google.protobuf.Timestamp. */
  static final class Timestamp {
    static final int SECONDS = 1 << BITS | VARINT;
    static final int NANOS = 2 << BITS | VARINT;

    private Timestamp() {}
  }

  /** Tags of a pair in an entry's structured metadata. */
  static final class Pair {
    static final int NAME = 1 << BITS | LENGTH_DELIMITED;
    static final int VALUE = 2 << BITS | LENGTH_DELIMITED;

    private Pair() {}
  }
}
