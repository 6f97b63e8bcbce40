package io.heliograph.storage.engine.shard;

import io.heliograph.storage.Intervals;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.change.WrittenTimes;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.index.Tally;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.partition.maintenance.EditedPages;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import io.heliograph.storage.view.SealedReaders;
import io.heliograph.storage.view.ShardView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows and partitions of one tenant that come from one log partition and one lane. Confined to
 * that lane, or to the consumer thread while the lane is idle, but for {@link #view()} and {@link
 * #history()}.
 *
 * @param <R> the store's rows
 */
public final class Shard<R extends ShardRows> {

  /*
   * A row is in exactly one of four places, and moves from each to the next:
   *
   *   live rows         in memory; snapshots read them in place
   *   uncommitted page  in the page file and added to the index writer, found in a list until the
   *                     index is committed
   *   committed page    found through the index of the live partition
   *   sealed partition
   *
   * Each move ends with a new view being published before the old place is given up, so a snapshot
   * sees every row once. Frames below `applied` are somewhere in these places, frames below
   * `committed` in the last two. The log must keep what comes from `firstUncommitted` on, which can
   * be much later than `committed`: in between no frame concerned this shard.
   */

  private static final long NONE = Long.MAX_VALUE;

  /** The shard's lane, as the shard needs it. */
  public interface Owner {

    /** Rows of the shard have become durable. */
    void committed();

    /** Has the live rows of all shards cut, because memory for them ran out. */
    void makeRoom();

    /**
     * A partition began or went on: it ends with the first frame received at this time or later.
     */
    void partitionEndsAt(long unixNanos);

    /** Runs tasks in order, one after the other. */
    Executor maintenance();
  }

  private final StoreSetup setup;
  private final PageStoreConfig config;
  private final PageStoreEnvironment environment;
  private final String tenant;
  private final int logPartition;
  private final Lane lane;
  private final Path directory;
  private final R rows;
  private final Owner owner;
  private final PartitionBounds bounds;
  private WrittenTimes written = new WrittenTimes();
  private final List<SealedPartition> sealed = new ArrayList<>();
  private final List<Sealing> sealing = new ArrayList<>();
  private final List<UncommittedPage> uncommitted = new ArrayList<>();
  private @Nullable LivePartition live;
  private long applied;
  private long committed;
  private long firstUncommitted = NONE;
  private boolean isDirty;
  private boolean isViewStale;
  private long rowsInPages;
  private long rowsBeforeFrame;
  private long uncommittedBytes;
  private long reservedBytes;
  private Instant dirtySince = Instant.EPOCH;
  private boolean isAbandoned;

  /** As {@link #sealed} was after its last change. The shard has a lease of the readers. */
  private SealedReaders sealedReaders = new SealedReaders(List.of());

  private volatile ShardHistory history = ShardHistory.EMPTY;
  private volatile ShardView view;
  private volatile boolean isClosed;

  /**
   * @param applied exclusive end of the frames that the partitions have
   */
  public Shard(StoreSetup setup, ShardKey key, R rows, long applied, Owner owner) {
    this.setup = setup;
    this.config = setup.config();
    this.environment = setup.environment();
    this.tenant = key.tenant();
    this.logPartition = key.logPartition();
    this.lane = key.lane();
    this.directory = lane.directory(TenantDirectory.of(setup.directory(), tenant));
    this.rows = rows;
    this.owner = owner;
    this.bounds = new PartitionBounds(config, tenant);
    this.applied = applied;
    this.committed = applied;
    this.view =
        new ShardView(logPartition, applied, sealedReaders, List.of(), Optional.empty(), List.of());
  }

  public String tenant() {
    return tenant;
  }

  String signal() {
    return setup.signal();
  }

  public int logPartition() {
    return logPartition;
  }

  public Lane lane() {
    return lane;
  }

  /** Runs what takes long, in order. */
  public Executor maintenance() {
    return owner.maintenance();
  }

  /** Whether the frame at {@code offset} is new to this shard; false in a replay of what it has. */
  public boolean accepts(long offset) {
    return offset >= applied;
  }

  /** Where the store puts rows. */
  public R rows() {
    return rows;
  }

  /** Notes the event time of a row that was just added to {@link #rows}. */
  public void noteTime(long unixNanos) {
    written.add(unixNanos);
  }

  /** The times that were noted since the last call; empty if there are none. */
  public Optional<WrittenTimes> takeWritten() {
    if (written.isEmpty()) {
      return Optional.empty();
    }
    WrittenTimes taken = written;
    written = new WrittenTimes();
    return Optional.of(taken);
  }

  /**
   * Makes pages of all live rows. Allowed in the middle of a frame; the store calls it when its
   * page is full, the engine at checkpoints.
   */
  public void cut() {
    if (rows.isEmpty()) {
      return;
    }
    markDirty();
    uncommittedBytes += rows.sizeBytes();
    rows.cut(this::append);
    publish(List.of());
    rows.clear();
    environment.memory().release(setup.memoryTag(), reservedBytes);
    reservedBytes = 0;
  }

  /**
   * Has the store make pages of some of its live rows and forget those. Not in the middle of a
   * frame.
   *
   * @param part gives rows to the sink and forgets them; the sink is valid during the call
   */
  public void cutSome(Consumer<PageSink> part) {
    int pagesBefore = uncommitted.size();
    long before = rows.sizeBytes();
    part.accept(this::append);
    if (uncommitted.size() > pagesBefore) {
      markDirty();
    }
    long cut = Math.max(0, before - rows.sizeBytes());
    uncommittedBytes += cut;
    long released = Math.min(cut, reservedBytes);
    environment.memory().release(setup.memoryTag(), released);
    reservedBytes -= released;
    publish();
  }

  private void append(ByteBuffer page, PageTerms terms, PageSummary summary, Tally tally) {
    PageAddress address = liveOrNew().append(page, terms, summary, tally);
    uncommitted.add(new UncommittedPage(address, terms, tally));
    rowsInPages += summary.rowCount();
  }

  /** Rows that the shard has taken, wherever they are now. */
  private long rowsTaken() {
    return rowsInPages + rows.rowCount();
  }

  private LivePartition liveOrNew() {
    LivePartition partition = live;
    if (partition == null) {
      partition =
          LivePartition.create(directory, new PartitionId(logPartition, bounds.startOffset()));
      live = partition;
    }
    return partition;
  }

  /**
   * The rows that follow belong to the frame at {@code offset}. Ends the partition before it if the
   * payload no longer fits.
   */
  public void beginFrame(long offset, long payloadLength) {
    assert accepts(offset) : "frame applied twice: " + offset + " (expected: >= " + applied + ")";
    if (bounds.isFullBefore(payloadLength)) {
      endPartition(offset);
    }
    bounds.beginAt(offset);
    rowsBeforeFrame = rowsTaken();
  }

  /** All rows of the frame were added. Cuts and checkpoints if that is due by bytes. */
  public void endFrame(long offset, long receivedUnixNanos, long payloadLength) {
    applied = offset + 1;
    if (rowsTaken() == rowsBeforeFrame) {
      return;
    }
    bounds.add(receivedUnixNanos, payloadLength);
    owner.partitionEndsAt(bounds.endUnixNanos());
    markDirty();
    firstUncommitted = Math.min(firstUncommitted, offset);
    isViewStale = true;
    if (rows.sizeBytes() >= config.liveBytes()) {
      cut();
    } else if (!reserve()) {
      owner.makeRoom();
    }
    if (uncommittedBytes >= lane.shareOf(config.checkpointBytes())) {
      checkpoint();
    }
  }

  private void markDirty() {
    if (!isDirty) {
      isDirty = true;
      dirtySince = environment.clock().instant();
    }
  }

  /** Reserves what the rows have grown by; false if there is no memory left for them. */
  private boolean reserve() {
    long grown = rows.sizeBytes() - reservedBytes;
    if (grown > 0 && !environment.memory().tryReserve(setup.memoryTag(), grown)) {
      return false;
    }
    reservedBytes += Math.max(grown, 0);
    return true;
  }

  /**
   * The earliest frame that the shard would need again after a crash; the greatest long if none.
   */
  public long firstUncommitted() {
    return firstUncommitted;
  }

  public void checkpointIfDue(Instant now) {
    if (isDirty && Intervals.isOver(dirtySince, config.checkpointInterval(), now)) {
      checkpoint();
    }
  }

  /** Commits everything that was applied. Not in the middle of a frame. */
  public void checkpoint() {
    if (isDirty) {
      commit(false);
    }
  }

  private void commit(boolean closing) {
    cut();
    liveOrNew().commit(applied, bounds.frames(), closing);
    committed = applied;
    owner.committed();
    firstUncommitted = NONE;
    isDirty = false;
    uncommitted.clear();
    uncommittedBytes = 0;
    if (!closing) {
      publish(List.of());
    }
  }

  /**
   * Ends the partition before the frame at {@code offset}, whosever that is, if it has reached its
   * age with that.
   */
  public void endPartitionIfOver(long offset, long receivedUnixNanos) {
    if (accepts(offset) && bounds.isOverAt(receivedUnixNanos)) {
      endPartition(offset);
    }
  }

  /** Ends the partition before the frame at {@code offset}, if there is one. */
  public void endPartitionIfAny(long offset) {
    if (accepts(offset) && !bounds.isEmpty()) {
      endPartition(offset);
    }
  }

  /** The received time at which the partition ends; the greatest long if there is none. */
  public long partitionEndUnixNanos() {
    return bounds.endUnixNanos();
  }

  /** Closes the partition, whose frames are those before {@code offset}, and has it sealed. */
  private void endPartition(long offset) {
    applied = offset;
    commit(true);
    LivePartition partition = liveOrNew();
    live = null;
    bounds.clear();
    resumeSealing(partition);
    publish(List.of());
  }

  public boolean isSealing() {
    return !sealing.isEmpty();
  }

  /** Why a partition can't be sealed before the next start; empty if none has failed. */
  public Optional<RuntimeException> sealingFailure() {
    return sealing.stream().flatMap(task -> task.failure().stream()).findFirst();
  }

  /** Has a closed partition sealed. */
  public void resumeSealing(LivePartition partition) {
    Sealing task = new Sealing(partition, setup.signal(), tenant, environment.clock());
    sealing.add(task);
    isViewStale = true;
    maintenance().execute(task);
  }

  /** Takes over partitions whose sealing is done. */
  public void collectSealed() {
    List<Sealing> done = new ArrayList<>();
    for (Sealing task : sealing) {
      Optional<SealedPartition> result = task.poll();
      if (result.isPresent()) {
        sealed.add(result.get());
        done.add(task);
      }
    }
    if (!done.isEmpty()) {
      sealing.removeAll(done);
      sealedChanged();
      publish();
      done.forEach(task -> task.reader().release());
    }
  }

  /** Takes over partitions that were found at the start. */
  public void adopt(List<SealedPartition> found, @Nullable LivePartition foundLive) {
    sealed.addAll(found);
    sealedChanged();
    live = foundLive;
    if (foundLive != null) {
      bounds.resume(foundLive.id().startOffset(), foundLive.state().frames());
      owner.partitionEndsAt(bounds.endUnixNanos());
    }
    isViewStale = true;
  }

  /** The partition that rows are added to, if there is one. */
  public @Nullable LivePartition live() {
    return live;
  }

  /**
   * Puts edited pages in the place of the live partition's own; false if it has ended meanwhile.
   * Not in the middle of a frame.
   *
   * @param times of the rows that the edit removes
   */
  public boolean replacePages(PartitionId id, EditedPages edited, TimeRange times) {
    LivePartition partition = live;
    if (partition == null || !partition.id().equals(id)) {
      return false;
    }
    PartitionState before = partition.reader().state();
    edited.replaceIn(partition);
    commit(false);
    removed(before, times);
    return true;
  }

  /** Its sealed partitions. Any thread. */
  public ShardHistory history() {
    return history;
  }

  private void sealedChanged() {
    SealedReaders old = sealedReaders;
    sealedReaders = new SealedReaders(sealed.stream().map(SealedPartition::reader).toList());
    history = ShardHistory.of(sealed);
    old.release();
  }

  /** Where its partitions are: sealed, being sealed, and live. */
  public List<Path> partitionDirectories() {
    List<Path> directories = new ArrayList<>();
    sealed.forEach(partition -> directories.add(partition.reader().directory()));
    sealing.forEach(task -> directories.add(task.reader().directory()));
    if (live != null) {
      directories.add(live.directory());
    }
    return directories;
  }

  /** Its {@link ShardFloor}, which need not be there. */
  public Path floorFile() {
    return ShardFloor.file(directory, logPartition);
  }

  /** Gives a sealed partition up; it is deleted when nobody reads it any more. */
  public void drop(SealedPartition partition) {
    raiseFloor(partition.manifest().state().endOffset());
    sealed.remove(partition);
    sealedChanged();
    publish();
    removed(partition.manifest().state(), TimeRange.ALL);
    partition.drop(maintenance());
  }

  /** Keeps a replay from bringing back the frames below an offset, if no partition does. */
  private void raiseFloor(long end) {
    try {
      if (committed <= end) {
        ShardFloor.write(directory, logPartition, end);
      }
    } catch (StorageUnavailableException e) {
      // Freeing space matters more: rows that a replay brings back are dropped again.
      if (!environment.guard().disk().isExhausted()) {
        throw e;
      }
    }
  }

  /** The partitions that are neither sealed nor being sealed, oldest first, as last committed. */
  List<PartitionReader> unsealed() {
    List<PartitionReader> readers = new ArrayList<>();
    sealing.stream()
        .filter(task -> task.failure().isPresent())
        .forEach(task -> readers.add(task.reader()));
    if (live != null) {
      readers.add(live.reader());
    }
    return readers;
  }

  long unsealedBytes() {
    return unsealed().stream().mapToLong(PartitionReader::sizeBytes).sum();
  }

  /** When the last frame of one of the {@link #unsealed} partitions was received. */
  long lastReceivedUnixNanos(PartitionReader partition) {
    return (isLive(partition) ? bounds.frames() : partition.state().frames()).maxUnixNanos();
  }

  boolean isLive(PartitionReader partition) {
    return live != null && live.id().equals(partition.id());
  }

  /** Ends the live partition without some of its pages; sealing then frees their space. */
  void endPartitionWithout(List<PageAddress> pages) {
    liveOrNew().remove(pages);
    endPartition(applied);
    pages.forEach(
        page -> removed(page.summary().minTimeUnixNanos(), page.summary().maxTimeUnixNanos()));
  }

  /** Deletes one of the {@link #unsealed} partitions. Needs no free space. */
  void dropUnsealed(PartitionReader partition) {
    try {
      if (isLive(partition)) {
        closeLive();
      } else {
        Sealing task =
            sealing.stream()
                .filter(each -> each.reader().equals(partition))
                .findAny()
                .orElseThrow();
        raiseFloor(partition.state().endOffset());
        sealing.remove(task);
        publish();
        removed(partition.state(), TimeRange.ALL);
        task.close();
      }
      PartitionFiles.drop(partition.directory());
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot drop: " + partition.directory(), e);
    }
  }

  /** Discards the live partition and the rows that would go into it. */
  private void closeLive() throws IOException {
    raiseFloor(applied);
    LivePartition partition = liveOrNew();
    if (!rows.isEmpty()) {
      rows.cut((page, terms, summary, tally) -> {});
    }
    live = null;
    uncommitted.clear();
    publish(List.of());
    // The partition's state lacks the times of rows that were not committed.
    removed(Long.MIN_VALUE, Long.MAX_VALUE);
    rows.clear();
    environment.memory().release(setup.memoryTag(), reservedBytes);
    reservedBytes = 0;
    uncommittedBytes = 0;
    bounds.clear();
    committed = applied;
    firstUncommitted = NONE;
    isDirty = false;
    owner.committed();
    partition.close();
  }

  /**
   * Puts the partition that was written to replace a sealed one in its place; false if the old one
   * was dropped meanwhile.
   *
   * @param times of the rows that the new partition may lack
   */
  public boolean replace(SealedPartition partition, TimeRange times) {
    int place = sealed.indexOf(partition);
    if (place >= 0) {
      PartitionState before = partition.manifest().state();
      sealed.set(place, partition.replaceByRewritten(maintenance(), setup.remote()));
      sealedChanged();
      publish();
      if (sealed.get(place).manifest().state().rows() != before.rows()) {
        removed(before, times);
      }
    }
    return place >= 0;
  }

  /** Shows what changed since the last time to new snapshots. */
  public void publish() {
    publish(rows.isEmpty() ? List.of() : rows.snapshot());
  }

  public void publishIfStale() {
    if (isViewStale) {
      publish();
    }
  }

  private void publish(List<? extends LiveSource> liveRows) {
    List<PartitionReader> readers = new ArrayList<>();
    sealing.forEach(task -> readers.add(task.reader()));
    Optional<ShardView.UncommittedPages> pages = Optional.empty();
    if (live != null) {
      readers.add(live.reader());
      if (!uncommitted.isEmpty()) {
        pages = Optional.of(new ShardView.UncommittedPages(live.reader(), uncommitted));
      }
    }
    ShardView old = view;
    view = new ShardView(logPartition, applied, sealedReaders, readers, pages, liveRows);
    old.release();
    isViewStale = false;
  }

  /** Reports, after the new view is published, that rows of a partition are gone. */
  private void removed(PartitionState partition, TimeRange within) {
    removed(
        Math.max(partition.minTimeUnixNanos(), within.startUnixNanos()),
        Math.min(partition.maxTimeUnixNanos(), within.lastUnixNanos()));
  }

  private void removed(long firstUnixNanos, long lastUnixNanos) {
    setup.changes().removed(tenant, firstUnixNanos, lastUnixNanos);
  }

  /** The present view, retained for the caller; null if the shard is closed. Any thread. */
  public @Nullable ShardView view() {
    while (true) {
      ShardView now = view;
      if (now.tryRetain()) {
        return now;
      }
      if (isClosed) {
        return null;
      }
      Thread.onSpinWait();
    }
  }

  /**
   * When the earliest frame was received of those with rows; the greatest long if there is none.
   */
  public long earliestUnixNanos() {
    long earliest = bounds.frames().minUnixNanos();
    for (SealedPartition partition : sealed) {
      earliest = Math.min(earliest, partition.manifest().state().frames().minUnixNanos());
    }
    for (Sealing task : sealing) {
      earliest = Math.min(earliest, task.reader().state().frames().minUnixNanos());
    }
    return earliest;
  }

  /** Closes everything without committing. */
  public void close() throws IOException {
    endViews();
    closeFiles();
  }

  /**
   * Gives up uncommitted rows, and leaves the files to their next owner. Readers are shown the rest
   * until {@link #endViews}.
   */
  public void abandon() throws IOException {
    if (!isAbandoned) {
      isAbandoned = true;
      uncommitted.clear();
      publish(List.of());
      closeFiles();
    }
  }

  /** Shows readers nothing any more. */
  public void endViews() {
    isClosed = true;
    view.release();
  }

  private void closeFiles() throws IOException {
    rows.close();
    environment.memory().release(setup.memoryTag(), reservedBytes);
    reservedBytes = 0;
    for (Iterator<Sealing> tasks = sealing.iterator(); tasks.hasNext(); tasks.remove()) {
      tasks.next().close();
    }
    if (live != null) {
      live.close();
    }
    sealed.forEach(SealedPartition::close);
    sealed.clear();
    // The history stays: a roll-back must not make it look as if the partitions were gone.
    sealedReaders.release();
    sealedReaders = new SealedReaders(List.of());
  }
}
