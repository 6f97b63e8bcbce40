package io.heliograph.receiver.zipkin;

import io.heliograph.wire.Slice;

/** A span event and its time, which is 0 if unknown. */
record Annotation(long unixNanos, Slice value) {}
