package io.heliograph.analysis.state;

import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Steps;
import java.util.List;
import java.util.Optional;

/** Provides the work of services in the periods of one {@link Timeline}. */
interface WorkSource {

  /**
   * One series, by the steps in which its spans ended.
   *
   * @param labels its steps are not used
   * @param pieces see {@link Timeline#completed}
   */
  record Completed(WorkSeries labels, boolean hasLateErrors, List<Requests> pieces) {}

  /** As {@code RedCatalogue.serviceWork}. The outcome has only the warnings of these steps. */
  Listing<Completed> read(
      Optional<String> environment, ServiceBatch batch, WorkSelection selection, Steps steps);
}
