package io.heliograph.profilestore.page;

import io.heliograph.storage.budget.Charge;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import java.util.ArrayList;
import java.util.List;

/**
 * Merges the pages of one service, so that they share one tree and its symbols. Confined to one
 * thread.
 */
final class ProfileMerger implements PageMerger {

  /** Ends the page of a service whose stacks seldom repeat, at about 400,000 distinct ones. */
  private static final long MEMORY_BYTES_MAX = 32L << 20;

  private final int pageRows;
  private final PageSink sink;
  private final List<LoggedProfile> profiles = new ArrayList<>();
  private ProfileInterner interner = new ProfileInterner();
  private final Charge memory = new Charge("sealing");
  private int rowCount;
  private long attributeBytes;

  ProfileMerger(int pageRows, PageSink sink) {
    this.pageRows = pageRows;
    this.sink = sink;
  }

  @Override
  public void add(PageReader page, RowSet kept) {
    if (rowCount + kept.count() > pageRows
        || interner.sizeBytes() >= MEMORY_BYTES_MAX
        || attributeBytes >= ProfilePageWriter.ATTRIBUTE_BYTES_MAX) {
      flush();
    }
    for (LoggedProfile profile : interner.intern(ProfilePage.read(page, kept))) {
      profiles.add(profile);
      attributeBytes += profile.attributeBytes();
    }
    memory.set(interner.sizeBytes());
    rowCount += kept.count();
  }

  @Override
  public void flush() {
    // The writer does not need the interner's tables.
    interner = new ProfileInterner();
    ProfilePageWriter.write(profiles, sink);
    profiles.clear();
    rowCount = 0;
    attributeBytes = 0;
    memory.close();
  }

  @Override
  public void close() {
    memory.close();
  }
}
