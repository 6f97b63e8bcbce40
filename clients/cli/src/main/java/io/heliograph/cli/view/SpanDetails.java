package io.heliograph.cli.view;

import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Prints selected spans in full. */
public final class SpanDetails {

  private SpanDetails() {}

  /**
   * @param spanIds the span IDs in hexadecimal
   * @return whether the trace contains any of the spans
   */
  public static boolean print(List<ResourceSpans> spans, List<String> spanIds, Page page) {
    Set<String> wanted = new HashSet<>();
    spanIds.forEach(id -> wanted.add(id.toLowerCase(Locale.ROOT)));
    boolean isFound = false;
    for (ResourceSpans resource : spans) {
      for (ScopeSpans scope : resource.getScopeSpansList()) {
        for (Span span : scope.getSpansList()) {
          if (wanted.contains(HexFormat.of().formatHex(span.getSpanId().toByteArray()))) {
            isFound = true;
            print(resource, span, page);
          }
        }
      }
    }
    return isFound;
  }

  private static void print(ResourceSpans resource, Span span, Page page) {
    page.title(Formats.printable(span.getName()));
    page.line(
        Formats.time(span.getStartTimeUnixNano())
            + " UTC, "
            + Formats.duration(Math.max(0, span.getEndTimeUnixNano() - span.getStartTimeUnixNano()))
            + " "
            + Formats.spanKind(span.getKind())
            + (TraceDigest.isError(span)
                ? ", error: " + Formats.printable(span.getStatus().getMessage())
                : ""));
    printAttributes("", span.getAttributesList(), page);
    for (Span.Event event : span.getEventsList()) {
      page.line(
          "event "
              + Formats.printable(event.getName())
              + " +"
              + Formats.duration(
                  Math.max(0, event.getTimeUnixNano() - span.getStartTimeUnixNano())));
      printAttributes("  ", event.getAttributesList(), page);
    }
    for (Span.Link link : span.getLinksList()) {
      page.line("link to trace " + HexFormat.of().formatHex(link.getTraceId().toByteArray()));
    }
    page.line("resource");
    printAttributes("  ", resource.getResource().getAttributesList(), page);
  }

  private static void printAttributes(String indent, List<KeyValue> attributes, Page page) {
    attributes.forEach(attribute -> page.line(indent + Formats.attributes(List.of(attribute))));
  }
}
