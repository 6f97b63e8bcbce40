package io.heliograph.query.call;

import com.google.protobuf.ByteString;
import java.io.FilterInputStream;

/**
 * A response that a method has sent as bytes. The in-process channel passes this stream to the
 * client's marshaller, so the gateway can reserve memory before it parses the bytes.
 */
@GatewayApi
public final class EncodedResponse extends FilterInputStream {

  private final ByteString bytes;

  EncodedResponse(ByteString bytes) {
    super(bytes.newInput());
    this.bytes = bytes;
  }

  public ByteString bytes() {
    return bytes;
  }
}
