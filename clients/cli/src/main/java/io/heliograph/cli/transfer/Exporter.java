package io.heliograph.cli.transfer;

import static java.util.stream.Collectors.toMap;

import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.PlanExportRequest;
import io.heliograph.api.v1.PlanExportResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.ReadExportRequest;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.api.v1.ShardOffset;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.transfer.Manifest.DataFile;
import io.heliograph.cli.transfer.Manifest.Range;
import io.heliograph.cli.transfer.Manifest.Slice;
import io.heliograph.cli.transfer.Manifest.Status;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/** Writes one file per slice, and saves the manifest after each. Used once, by one thread. */
final class Exporter {

  private final HeliographClient client;
  private final Retries retries;
  private final Notices notices;
  private final StateFile<Manifest> manifestFile;
  private final Set<String> missing = new LinkedHashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private boolean isRetryable;

  Exporter(
      HeliographClient client, Retries retries, Notices notices, StateFile<Manifest> manifestFile) {
    this.client = client;
    this.retries = retries;
    this.notices = notices;
    this.manifestFile = manifestFile;
  }

  /** Runs a new export, and returns its final manifest. */
  Manifest start(Manifest.Request request, TimeRange range, int fileItems, Instant now)
      throws IOException, InterruptedException {
    PlanExportResponse plan = plan(request.selection().setRange(range).build(), fileItems);
    List<Slice> slices = new ArrayList<>();
    for (TimeRange slice : plan.getSlicesList()) {
      String name =
          "%s-%06d.%s".formatted(request.signal(), slices.size() + 1, request.format().extension());
      slices.add(new Slice(name, Range.of(slice)));
    }
    long end = slices.isEmpty() ? range.getEndUnixNano() : slices.getLast().range().endUnixNano();
    return run(
        new Manifest(
            Manifest.VERSION,
            Status.UNFINISHED,
            request,
            now.toString(),
            new Range(range.getStartUnixNano(), end),
            plan.getPositionList().stream()
                .collect(toMap(ShardOffset::getShard, ShardOffset::getOffset)),
            plan.getItemCount(),
            0,
            List.of(),
            slices,
            List.of(),
            List.of()));
  }

  /** Continues an export at its log position, and returns its final manifest. */
  Manifest resume(Manifest saved) throws IOException, InterruptedException {
    for (DataFile file : saved.files()) {
      if (Files.size(path(file.name())) != file.bytes()) {
        throw new TransferException(path(file.name()) + " has changed; export to a new directory");
      }
    }
    String noun = saved.request().signal().noun();
    notices.print("resuming after " + Formats.count(saved.items(), noun));
    notes.addAll(saved.notes());
    long removed = saved.plannedItems() - plan(saved.selection(saved.range()), 0).getItemCount();
    if (removed > 0) {
      notes.add(
          "a deletion, retention or thinning has removed %s from the server since the export began;"
                  .formatted(Formats.count(removed, noun))
              + " the files that were written before may contain them");
    }
    return run(saved.withStatus(Status.UNFINISHED, List.of(), List.copyOf(notes)));
  }

  private PlanExportResponse plan(ExportSelection selection, int sliceItems)
      throws IOException, InterruptedException {
    notices.print("counting the items");
    PlanExportRequest request =
        PlanExportRequest.newBuilder().setSelection(selection).setSliceItems(sliceItems).build();
    PlanExportResponse plan = retries.run(() -> client.exportService().planExport(request));
    addWarnings(plan.getStatistics());
    return plan;
  }

  /** A complete response has warnings too, for example about thinned ranges. */
  private void addWarnings(QueryStatistics statistics) {
    (statistics.getComplete() ? notes : missing).addAll(statistics.getWarningsList());
    isRetryable |= !statistics.getComplete() && !TargetCounts.isPermanent(statistics);
  }

  /** Whether another run may get data that this one has missed. */
  boolean isRetryable() {
    return isRetryable;
  }

  private Manifest run(Manifest first) throws IOException, InterruptedException {
    manifestFile.write(first);
    Manifest manifest = first;
    Progress progress = new Progress(notices, first.request().signal().noun(), first.items());
    for (Slice slice : first.pending()) {
      long before = manifest.items();
      SliceFile written =
          write(
              first,
              slice,
              items ->
                  progress.update(
                      before + items, (double) (before + items) / first.plannedItems()));
      addWarnings(written.statistics());
      manifest = with(manifest, slice, written);
      manifestFile.write(manifest);
    }
    manifest = finish(manifest);
    manifestFile.write(manifest);
    return manifest;
  }

  private SliceFile write(Manifest manifest, Slice slice, LongConsumer progress)
      throws IOException, InterruptedException {
    ReadExportRequest request =
        ReadExportRequest.newBuilder().setSelection(manifest.selection(slice.range())).build();
    return retries.run(() -> {
      try (Parts<ReadExportResponse> batches = client.readExport(request)) {
        return SliceFile.write(path(slice.name()), manifest.request(), batches, progress);
      }
    });
  }

  /** A slice with missing data stays pending, so that another run reads it again. */
  private Manifest with(Manifest manifest, Slice slice, SliceFile written) throws IOException {
    List<DataFile> files = new ArrayList<>(manifest.files());
    files.removeIf(file -> file.name().equals(slice.name()));
    written.file().ifPresent(files::add);
    files.sort(Comparator.comparing(DataFile::name));
    if (written.file().isEmpty()) {
      Files.deleteIfExists(path(slice.name()));
    }
    List<Slice> pending = new ArrayList<>(manifest.pending());
    if (written.statistics().getComplete()) {
      pending.remove(slice);
    }
    return manifest.withFiles(files, pending);
  }

  private Manifest finish(Manifest manifest) {
    Signal signal = manifest.request().signal();
    long surplus = manifest.items() - manifest.plannedItems();
    if (surplus < 0 && missing.isEmpty()) {
      missing.add(
          "a deletion, retention or thinning removed %s before the export read them"
              .formatted(Formats.count(-surplus, signal.noun())));
    } else if (surplus > 0 && signal == Signal.METRICS) {
      notes.add(
          "the range has gained %s since the export began; the files include them"
              .formatted(Formats.count(surplus, signal.noun())));
    }
    boolean isComplete = missing.isEmpty() && manifest.pending().isEmpty();
    return manifest.withStatus(
        isComplete ? Status.COMPLETE : Status.INCOMPLETE, List.copyOf(missing), List.copyOf(notes));
  }

  private Path path(String name) {
    return manifestFile.path().resolveSibling(name);
  }
}
