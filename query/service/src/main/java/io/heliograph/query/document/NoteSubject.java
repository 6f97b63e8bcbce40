package io.heliograph.query.document;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import java.util.Optional;

/**
 * The service that a note is about. Immutable.
 *
 * @param written the name as its author gave it; empty for all services
 * @param id the one service that the name stood for then. Without it, the name stands for all that
 *     it selects now
 */
record NoteSubject(String written, Optional<ServiceId> id) {
  static NoteSubject of(String written, TenantScope scope) {
    return new NoteSubject(written, scope.services().names().get().identify(written));
  }

  /** A note for all services can be about any of them, so no team has it. */
  boolean isIn(TenantScope scope) {
    ServiceScope services = scope.services();
    return scope.isAll()
        || id.map(services::contains)
            .orElseGet(() -> !written.isEmpty() && services.contains(written));
  }

  /** A note of a service without a namespace is still found after a deploy has added one. */
  boolean isSelectedBy(String text, ServiceNames names) {
    boolean hasNamespace = id.filter(one -> !one.namespace().isEmpty()).isPresent();
    return written.isEmpty()
        || id.filter(one -> one.isSelectedBy(text)).isPresent()
        || (!hasNamespace && names.selects(text, written));
  }

  /** The name as it was written, unless that now selects another service. */
  String shown(ServiceNames names) {
    return id.filter(one -> written.equals(one.name())).map(names::distinctNameOf).orElse(written);
  }
}
