package io.heliograph.logindex.record;

import com.google.common.hash.Hashing;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.engine.stripe.StripeRows;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.view.LiveRows;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The live records of a stripe: an open page for each <i>service set</i>, so that a query for one
 * service reads few records of others. Confined to the stripe's lane.
 *
 * <p>A checkpoint writes all pages, full or not. The number of service sets therefore follows the
 * volume between the last two checkpoints, and is 1 at low rates. Of {@code n} service sets, a
 * service is in number {@code n + hash % n}, so a number always stands for the same services.
 */
public final class OpenPages implements StripeRows {

  private static final int SETS_MAX = 8;

  /** The average number of pages that a service set must fill between two checkpoints. */
  private static final int PAGES_PER_SET = 2;

  /** The memory of an empty builder. Its attribute cache adds as much again as the page grows. */
  private static final long BUILDER_BYTES = 128 << 10;

  private final Supplier<RecordRows> builders;
  private final int pageRows;
  private final long pageBytes;

  /** By the remainder of the hash. */
  private final Map<Integer, RecordRows> open = new TreeMap<>();

  /**
   * Empty builders with the arrays of a full page. The stripes of a worker share them, so that an
   * idle tenant holds none. Only stripes that fill pages take or leave one.
   */
  private final Map<Integer, RecordRows> spare;

  private int serviceSets = 1;

  /** The pages that were filled since the last checkpoint. */
  private int fullPages;

  /** Whether a page was filled between the last two checkpoints. */
  private boolean fillsPages;

  private OpenPages(
      Supplier<RecordRows> builders, Map<Integer, RecordRows> spare, int pageRows, long pageBytes) {
    this.builders = builders;
    this.spare = spare;
    this.pageRows = pageRows;
    this.pageBytes = pageBytes;
  }

  /**
   * Returns a factory for the stripes of one worker. The limits are those of {@link
   * RecordRows#isFull}.
   */
  public static Supplier<OpenPages> supplier(int pageRows, long pageBytes) {
    Supplier<RecordRows> builders = RecordRows.supplier();
    Map<Integer, RecordRows> spare = new HashMap<>();
    return () -> new OpenPages(builders, spare, pageRows, pageBytes);
  }

  /** The page for the records of a resource. */
  public RecordRows pageOf(ResourceView resource) {
    RecordRows page =
        open.computeIfAbsent(
            Math.floorMod(serviceHash(resource.attributes()), serviceSets), this::newPage);
    page.resource(resource);
    return page;
  }

  private static int serviceHash(AttributesView attributes) {
    int index = attributes.indexOf(RecordPage.SERVICE_NAME.unsafeArray());
    if (index < 0 || attributes.at(index).value().type() != AnyValueType.STRING) {
      return 0;
    }
    Slice name = attributes.at(index).value().content();
    return Hashing.murmur3_32_fixed().hashBytes(name.array(), name.offset(), name.length()).asInt();
  }

  private RecordRows newPage(int remainder) {
    RecordRows page =
        Objects.requireNonNullElseGet(fillsPages ? spare.remove(remainder) : null, builders);
    page.serviceSet(serviceSets + remainder);
    return page;
  }

  /** Writes one of the pages if it is full, even in the middle of a frame. */
  public void cutIfFull(RecordRows page, Stripe<OpenPages> stripe) {
    if (page.isFull(pageRows, pageBytes)) {
      stripe.cut(page, snapshot(other -> !other.equals(page)));
      fullPages++;
    }
  }

  @Override
  public int rowCount() {
    int rows = 0;
    for (RecordRows page : open.values()) {
      rows += page.rowCount();
    }
    return rows;
  }

  @Override
  public long sizeBytes() {
    long bytes = 0;
    for (RecordRows page : open.values()) {
      bytes += page.sizeBytes();
    }
    return bytes;
  }

  @Override
  public long memoryBytes() {
    long bytes = 0;
    for (RecordRows page : open.values()) {
      bytes += BUILDER_BYTES + Math.min(BUILDER_BYTES, page.sizeBytes()) + page.sizeBytes();
    }
    return bytes;
  }

  /** The limit applies to each page. */
  @Override
  public boolean exceeds(long liveBytes) {
    return sizeBytes() >= serviceSets * liveBytes;
  }

  @Override
  public List<LiveRows> snapshot() {
    return snapshot(_ -> true);
  }

  private List<LiveRows> snapshot(Predicate<RecordRows> isIncluded) {
    return open.values().stream()
        .filter(isIncluded)
        .flatMap(page -> page.snapshot().stream())
        .toList();
  }

  @Override
  public void cut(PageSink sink) {
    open.values().forEach(page -> page.cut(sink));
  }

  @Override
  public void clear() {
    long pages = fullPages + Math.max(rowCount() / pageRows, sizeBytes() / pageBytes);
    serviceSets = Integer.highestOneBit(Math.clamp(pages / PAGES_PER_SET, 1, SETS_MAX));
    fillsPages = pages > 0;
    fullPages = 0;
    open.forEach((remainder, page) -> {
      page.clear();
      if (!fillsPages || spare.putIfAbsent(remainder, page) != null) {
        page.close();
      }
    });
    open.clear();
  }

  @Override
  public void close() {
    for (Map<Integer, RecordRows> pages : List.of(open, spare)) {
      pages.values().forEach(RecordRows::close);
      pages.clear();
    }
  }
}
