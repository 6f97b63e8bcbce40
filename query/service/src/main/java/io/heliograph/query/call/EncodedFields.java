package io.heliograph.query.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.IntPredicate;

/** Selects fields of a valid protobuf message, without the memory that parsing them would take. */
public final class EncodedFields {

  private EncodedFields() {}

  /** The message with only the fields whose numbers are wanted. */
  public static ByteString only(ByteString message, IntPredicate isWanted) {
    CodedInputStream in = message.newCodedInput();
    ByteString kept = ByteString.EMPTY;
    try {
      for (int start = 0; !in.isAtEnd(); start = in.getTotalBytesRead()) {
        int tag = in.readTag();
        in.skipField(tag);
        if (isWanted.test(WireFormat.getTagFieldNumber(tag))) {
          kept = kept.concat(message.substring(start, in.getTotalBytesRead()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return kept;
  }
}
