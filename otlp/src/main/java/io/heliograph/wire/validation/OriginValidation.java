package io.heliograph.wire.validation;

import io.heliograph.wire.OriginVisitor;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import org.jspecify.annotations.Nullable;

/**
 * The part of validation that all signals share: checks resources and scopes, passes the valid ones
 * on, and counts items.
 *
 * <p>Confined to one thread.
 */
abstract sealed class OriginValidation implements OriginVisitor
    permits ItemValidation, PointValidation {

  final Validation result;
  final ItemLocation location = new ItemLocation();
  final ResourceCheck resourceCheck = new ResourceCheck();
  boolean isKnownValid;
  private OriginVisitor valid = NoOpVisitor.INSTANCE;

  /*
   * Unchecked and not yet visited. Only a valid item proves that its resource and scope are valid.
   */
  private @Nullable ResourceView pendingResource;
  private @Nullable ScopeView pendingScope;

  OriginValidation(Validation result) {
    this.result = result;
  }

  final void trust(boolean allAreValid) {
    isKnownValid = allAreValid;
  }

  /** A request begins. */
  final void start(OriginVisitor valid, String itemNoun) {
    this.valid = valid;
    location.start(itemNoun);
    result.clear();
  }

  @Override
  public final void resource(ResourceView resource) {
    if (isKnownValid) {
      pendingResource = resource;
      return;
    }
    location.nextResource();
    resourceCheck.resource(resource);
    if (resourceCheck.resourceFault().reason() == null) {
      valid.resource(resource);
    }
  }

  @Override
  public final void scope(ScopeView scope) {
    if (isKnownValid) {
      pendingScope = scope;
      return;
    }
    location.nextScope();
    resourceCheck.scope(scope);
    if (resourceCheck.scopeFault().reason() == null) {
      valid.scope(scope);
    }
  }

  /** Visits the resource and scope of an item that is known to be valid, unless already visited. */
  final void showWaiting() {
    if (pendingResource != null) {
      valid.resource(pendingResource);
      pendingResource = null;
    }
    if (pendingScope != null) {
      valid.scope(pendingScope);
      pendingScope = null;
    }
  }

  /**
   * Counts the item at the current location; returns whether it is valid.
   *
   * @param parentFault the error of its scope or metric, which takes precedence over its own
   */
  final boolean count(FirstError parentFault, FirstError itemFault, int lostIds) {
    FirstError fault = parentFault.reason() == null ? itemFault : parentFault;
    Rejection reason = fault.reason();
    if (reason == null) {
      result.accept(lostIds);
    } else {
      location.field(fault.field());
      result.reject(reason, location);
    }
    return reason == null;
  }
}
