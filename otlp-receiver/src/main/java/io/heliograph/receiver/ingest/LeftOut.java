package io.heliograph.receiver.ingest;

/**
 * The items that translation dropped, because they were invalid or OTLP cannot represent them.
 *
 * @param items the number of permanently rejected items
 * @param message the reasons or a warning; empty if there is nothing to report
 * @param withoutQuotes the message without any content from the request
 */
public record LeftOut(long items, String message, String withoutQuotes) {

  public static final LeftOut NOTHING = new LeftOut(0, "", "");

  /** Returns this report without quoted data, for tenants with redaction rules. */
  LeftOut redacted() {
    return new LeftOut(items, withoutQuotes, withoutQuotes);
  }
}
