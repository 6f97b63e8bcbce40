package io.heliograph.profilestore.query;

import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.profilestore.MatchedSamples;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.profilestore.page.SampleColumns;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lists the services and types that have profiles in a range.
 *
 * @param service a plain or qualified name; empty for all
 */
public record TypeScan(String service, TimeRange range) {
  public record Entry(ServiceId service, ProfileType type) {}

  public record Result(Set<Entry> entries, List<Warning> warnings) {}

  public Result run(ProfileStore store, TenantScope scope, SearchBudget budget) {
    var scanned =
        store.aggregate(
            scope,
            range,
            ProfileScan.storeFilter(service, ""),
            budget,
            () -> new Entries(service, budget, new HashSet<>()));
    return new Result(scanned.merged().found, scanned.warnings());
  }

  private record Entries(String wanted, SearchBudget budget, Set<Entry> found)
      implements Accumulator<MatchedSamples, Entries> {
    private static final int ENTRY_BYTES = 512;

    @Override
    public void add(MatchedSamples samples) {
      SampleColumns columns = new SampleColumns(samples.page());
      List<ServiceId> services = columns.services();
      for (SampleColumns.Header profile : columns.profiles(samples.rows())) {
        ServiceId service = services.get(profile.resource());
        if ((wanted.isEmpty() || service.isSelectedBy(wanted))
            && found.add(new Entry(service, ProfileScan.resultType(profile.type())))) {
          budget.reserve(ENTRY_BYTES);
        }
      }
    }

    @Override
    public void merge(Entries other) {
      found.addAll(other.found);
    }
  }
}
