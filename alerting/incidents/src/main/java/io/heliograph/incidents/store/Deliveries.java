package io.heliograph.incidents.store;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_NOTIFICATION_FAILED;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_NOTIFIED;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.alerting.notification.Delivery;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.IncidentEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Records in the history of a tenant's incidents who was notified, and whether the message arrived.
 * Receipts cannot tell, because they have only a receiver's latest state, and only for a week.
 * Thread-safe.
 *
 * <p>A repeat is no news. If a receiver fails 40 times and then accepts, the history has two
 * events.
 */
public final class Deliveries {

  /** Leaves most of a history to the other events. */
  public static final int EVENTS_MAX = 60;

  private static final int WAITING_MAX = 20_000;

  /** Each is a separate write to the log, and new alerts wait for them. */
  private static final int WRITES_PER_PASS_MAX = 100;

  /** An alert can be sent before its document is written. */
  private static final long DOCUMENT_WAIT_NANOS = Duration.ofMinutes(5).toNanos();

  private final String tenant;
  private final Incidents incidents;

  /** By incident ID. Guarded by itself. */
  private final ListMultimap<String, Delivery> waiting = LinkedListMultimap.create();

  public Deliveries(String tenant, Incidents incidents) {
    this.tenant = tenant;
    this.incidents = incidents;
  }

  /** Queues an outcome. It does not block. */
  public void add(Delivery delivery) {
    synchronized (waiting) {
      if (waiting.size() < WAITING_MAX) {
        waiting.put(delivery.incidentId(), delivery);
      }
    }
  }

  /**
   * Stores some of the queued outcomes, on the leader.
   *
   * @throws io.grpc.StatusRuntimeException if a write fails; it can be repeated
   */
  public void store(long now) throws InterruptedException {
    List<String> ids;
    synchronized (waiting) {
      ids = List.copyOf(waiting.keySet());
    }
    int writeCount = 0;
    for (String id : ids) {
      List<Delivery> due;
      synchronized (waiting) {
        due = List.copyOf(waiting.get(id));
      }
      Optional<GetIncidentResponse> known = incidents.find(tenant, id);
      if (known.isEmpty() && now - unixNanos(due.getFirst()) < DOCUMENT_WAIT_NANOS) {
        continue;
      }
      if (known.filter(one -> !with(one, due).equals(one)).isPresent()) {
        if (++writeCount > WRITES_PER_PASS_MAX) {
          return;
        }
        var _ = incidents.change(tenant, id, "", one -> with(one, due));
      }
      synchronized (waiting) {
        waiting.get(id).subList(0, due.size()).clear();
      }
    }
  }

  private static GetIncidentResponse with(GetIncidentResponse known, List<Delivery> deliveries) {
    GetIncidentResponse next = known;
    for (Delivery delivery : deliveries) {
      IncidentEvent event =
          IncidentEvent.newBuilder()
              .setTimeUnixNano(unixNanos(delivery))
              .setKind(delivery.error().isEmpty() ? KIND_NOTIFIED : KIND_NOTIFICATION_FAILED)
              .setReceiver(delivery.receiver())
              .setText(text(delivery))
              .build();
      List<IncidentEvent> earlier =
          next.getEventsList().stream().filter(one -> receiver(one).isPresent()).toList();
      boolean isRepeat =
          earlier.reversed().stream()
              .filter(one -> receiver(one).equals(receiver(event)))
              .limit(1)
              .anyMatch(one -> one.getText().equals(event.getText()));
      boolean isUpdate = delivery.news() == Delivery.News.UPDATE && delivery.error().isEmpty();
      if (known.hasIncident()
          && (isUpdate || !isRepeat)
          && !earlier.contains(event)
          && earlier.size() < EVENTS_MAX) {
        next = Incidents.with(next, next.getIncident(), List.of(event));
      }
    }
    return next;
  }

  private static long unixNanos(Delivery delivery) {
    return delivery.unixMillis() * 1_000_000;
  }

  private static String text(Delivery delivery) {
    String subject =
        delivery.receiver()
            + switch (delivery.news()) {
              case FIRING -> "";
              case UPDATE -> " of an update";
              case RESOLUTION -> " of the resolution";
            };
    return delivery.error().isEmpty()
        ? "notified " + subject
        : "failed to notify " + subject + ": " + delivery.error();
  }

  /** The name of the receiver, if the event is a delivery. */
  public static Optional<String> receiver(IncidentEvent event) {
    return Optional.of(event.getReceiver()).filter(name -> !name.isEmpty());
  }
}
