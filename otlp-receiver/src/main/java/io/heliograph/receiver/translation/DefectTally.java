package io.heliograph.receiver.translation;

import io.heliograph.receiver.ingest.DroppedItems;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts a request's dropped items, by reason. Used by one thread at a time. */
public final class DefectTally {

  private final Map<Defect, Loss> losses = new LinkedHashMap<>();

  /**
   * The items dropped for one reason.
   *
   * @param location the location of the first
   */
  private record Loss(long items, String location) {}

  /**
   * Counts dropped items.
   *
   * @param location their location in the request; its string form is reported if they are the
   *     first with this defect
   */
  public void drop(long items, Defect defect, Object location) {
    if (items > 0) {
      Loss before = losses.get(defect);
      losses.put(
          defect,
          before == null
              ? new Loss(items, location.toString())
              : new Loss(before.items + items, before.location));
    }
  }

  /**
   * The report for the client.
   *
   * @param kept the number of accepted items
   */
  public DroppedItems omitted(long kept) {
    if (losses.isEmpty()) {
      return DroppedItems.NOTHING;
    }
    long items = losses.values().stream().mapToLong(Loss::items).sum();
    String total = "rejected " + items + " of " + (items + kept) + ": ";
    return new DroppedItems(
        items, total + reasons(loss -> ", first in " + loss.location), total + reasons(_ -> ""));
  }

  private String reasons(Function<Loss, String> location) {
    return losses.entrySet().stream()
        .map(e ->
            e.getValue().items + ": " + e.getKey().description() + location.apply(e.getValue()))
        .collect(Collectors.joining("; "));
  }
}
