package io.heliograph.receiver.grpc;

import io.heliograph.receiver.ingest.RequestBuffer;

/** An unparsed request message: its bytes, or the reason why they could not be read. */
record RawRequest(RequestBuffer buffer, Reading reading) {

  /** The outcome of reading the message. */
  enum Reading {
    COMPLETE,
    TOO_LARGE,
    OVERLOADED,
    /** The compressed stream is corrupt. */
    BROKEN
  }
}
