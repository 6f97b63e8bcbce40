package io.heliograph.receiver.ingest;

/**
 * The items that translation dropped, because they were invalid or OTLP cannot represent them.
 *
 * @param items the number of permanently rejected items
 * @param message the reasons or a warning; empty if there is nothing to report
 * @param withoutQuotes the message without any content from the request
 */
public record DroppedItems(long items, String message, String withoutQuotes) {

  public static final DroppedItems NOTHING = new DroppedItems(0, "", "");

  /** Adds a warning that quotes nothing from the request; it may be empty. */
  public DroppedItems withWarning(String warning) {
    return new DroppedItems(
        items, RequestCheck.join(message, warning), RequestCheck.join(withoutQuotes, warning));
  }

  /** Returns this report without quoted data, for tenants with redaction rules. */
  DroppedItems redacted() {
    return new DroppedItems(items, withoutQuotes, withoutQuotes);
  }

  DroppedItems plus(DroppedItems more) {
    return more.items == 0
        ? this
        : new DroppedItems(
            items + more.items,
            RequestCheck.join(message, more.message),
            RequestCheck.join(withoutQuotes, more.withoutQuotes));
  }
}
