package io.heliograph.bench.data;

import com.google.protobuf.MessageLite;
import java.io.IOException;

/** Receives export requests in send order. */
@FunctionalInterface
interface RequestSink {

  void accept(MessageLite request) throws IOException;
}
