package io.heliograph.bench.firm;

import io.heliograph.demo.fleet.FleetShape;

/**
 * The size of a firm. Immutable.
 *
 * @param scale the share of the full size
 */
record FirmSize(double scale) {

  /** At least 1. Services come in whole namespaces, of which a fleet needs three. */
  int count(Dimension dimension) {
    int count = (int) Math.max(1, Math.round(dimension.full * scale));
    return dimension == Dimension.SERVICES
        ? Math.max(FleetShape.SERVICES_MIN, count - count % FleetShape.SERVICES_PER_NAMESPACE)
        : count;
  }
}
