package io.heliograph.cli.tool;

import java.util.Map;

/**
 * A question that a language model can ask. Thread-safe.
 *
 * @param name as the model calls it
 * @param title for people
 * @param description tells the model when to ask, and what it gets
 * @param schema of the arguments, in JSON Schema
 */
public record Tool(
    String name, String title, String description, Map<String, Object> schema, Work work) {

  /** Asks the server and writes down its answer. */
  @FunctionalInterface
  interface Work {

    /**
     * @throws BadArgumentException if the arguments make no sense
     * @throws io.grpc.StatusRuntimeException if the server refuses
     */
    void answer(Arguments arguments, BoundedPage page);
  }
}
