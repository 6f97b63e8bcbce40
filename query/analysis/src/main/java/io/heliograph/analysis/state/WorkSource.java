package io.heliograph.analysis.state;

import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Steps;
import java.util.Optional;

/** Provides the work of services in the periods of one {@link Timeline}. */
interface WorkSource {

  /** As {@code RedCatalogue.serviceWork}. The outcome has only the warnings of these steps. */
  Listing<WorkSeries> read(
      Optional<String> environment, ServiceBatch batch, WorkSelection selection, Steps steps);
}
