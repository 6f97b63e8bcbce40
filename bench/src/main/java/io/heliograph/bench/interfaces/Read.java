package io.heliograph.bench.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * The request for a result through one interface. Immutable.
 *
 * @param name the interface
 */
record Read(String name, Call<Response> call) {

  /** Sends a request, and waits for the whole response. */
  interface Call<T> {
    T send() throws IOException, InterruptedException;
  }

  /** A received response. It is measured later, so that measuring it is not timed. */
  interface Response {
    Size size();
  }

  /**
   * @param items the number of spans, log records or samples
   */
  record Size(long items, long bytes) {}

  /** A read over gRPC, whose response is a list of messages. */
  static <M extends Message> Read ofMessages(Supplier<List<M>> call, ToLongFunction<M> items) {
    return new Read(
        "gRPC",
        () -> {
          List<M> messages = call.get();
          return () ->
              new Size(
                  messages.stream().mapToLong(items).sum(),
                  messages.stream().mapToLong(Message::getSerializedSize).sum());
        });
  }

  /**
   * A read whose response is text.
   *
   * @param item a regular expression that matches once for each item
   */
  static Read ofText(String name, Call<byte[]> call, String item) {
    return new Read(
        name,
        () -> {
          byte[] text = call.send();
          return () ->
              new Size(
                  Pattern.compile(item).matcher(new String(text, UTF_8)).results().count(),
                  text.length);
        });
  }
}
