package io.heliograph.ingestlog;

import io.heliograph.base.inventory.Inventory;
import java.io.IOException;

/**
 * Thrown by a consumer that must roll back to its last checkpoint before it can continue, for
 * example after a partial write. The agent calls {@link LogConsumer#rollBack} and replays all
 * frames from the checkpoint, skipping none.
 */
public final class RollBackException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param cause the failure that left the consumer unable to continue
   */
  public RollBackException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Makes a store open its files again after one was lost or has returned. */
  public static void throwIfChanged(Inventory inventory, String store) {
    if (inventory.hasChanged()) {
      throw new RollBackException(
          "store of " + store + " must open its files again",
          new IOException("a file was lost or has returned"));
    }
  }
}
