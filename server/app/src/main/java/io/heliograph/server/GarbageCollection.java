package io.heliograph.server;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.Consumer;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * A collection that the JVM has reported.
 *
 * @param collector such as {@code G1 Young Generation}
 * @param action such as {@code end of minor GC}
 * @param cause such as {@code Allocation Failure}
 */
record GarbageCollection(String collector, String action, String cause, Duration duration) {

  /** Calls {@code listener} after each collection, on the JVM's notification thread. */
  static void listen(Consumer<GarbageCollection> listener) {
    for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (collector instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener(
            (notification, _) -> listener.accept(of(notification)), null, null);
      }
    }
  }

  private static GarbageCollection of(Notification notification) {
    var info = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
    return new GarbageCollection(
        info.getGcName(),
        info.getGcAction(),
        info.getGcCause(),
        Duration.ofMillis(info.getGcInfo().getDuration()));
  }

  /** Whether it stopped all threads. ZGC and Shenandoah also report their concurrent cycles. */
  boolean isPause() {
    return !action.equals("end of GC cycle");
  }
}
