package io.heliograph.analysis.cause;

import io.heliograph.analysis.cause.evidence.Confidence;
import io.heliograph.analysis.cause.evidence.Wording;
import io.heliograph.analysis.host.ServiceWorkloads;
import io.heliograph.analysis.kubernetes.ClusterReader;
import io.heliograph.analysis.kubernetes.PodExplanation;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.Evidence;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.SharedCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.base.location.Location;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains suspects with the conditions of their Kubernetes pods. Spans show that calls to cart are
 * refused, and its pods show that it was OOM-killed. This adds no score, and decides the cause only
 * if no suspect is strong. Confined to the call's thread.
 */
final class PodCauses {
  /** The pods of a longer range are judged in its last part. */
  private static final long READ_NANOS_MAX = Duration.ofHours(3).toNanos();

  /** Such as {@code redis:6379} or {@code redis.shop.svc.cluster.local}. */
  private static final Pattern CLUSTER_ADDRESS =
      Pattern.compile("([a-z][a-z0-9-]*)(?:\\.([a-z0-9-]+)\\.svc[a-z.]*)?(?::\\d+)?");

  /** A lost node explains these causes. */
  private static final Set<SharedCause.Kind> SYMPTOMS =
      Set.of(SharedCause.Kind.KIND_ERROR, SharedCause.Kind.KIND_UNKNOWN);

  private record Explained(Suspect suspect, Optional<PodExplanation> pods) {
    boolean isDecisive() {
      return pods.filter(PodExplanation::affectsRequests).isPresent();
    }

    String lostNode() {
      return pods.filter(PodExplanation::affectsRequests).map(PodExplanation::lostNode).orElse("");
    }
  }

  private final Set<Warning> warnings = new LinkedHashSet<>();
  private final ClusterReader reader;
  private final ServiceWorkloads workloads;
  private final CauseQuery query;

  PodCauses(Shards shards, Call call, CauseQuery query) {
    this.reader = new ClusterReader(shards, call, warnings);
    this.workloads = new ServiceWorkloads(shards, call, warnings);
    this.query = query;
  }

  Found<RootCause> explain(RootCause cause) {
    boolean hasMetrics =
        !query.request().getWithoutMetrics() && reader.hasMetrics(query.range().lastUnixNanos());
    return hasMetrics
        ? Found.of(explained(cause), List.copyOf(warnings))
        : Found.of(cause, List.of());
  }

  private RootCause explained(RootCause cause) {
    List<Explained> all = new ArrayList<>();
    for (Suspect suspect : cause.getSuspectsList()) {
      all.add(
          all.size() < RootCauses.EXPLAINED_SUSPECTS
              ? explained(suspect)
              : new Explained(suspect, Optional.empty()));
    }
    RootCause.Builder result = cause.toBuilder().clearSuspects();
    if (cause.getWeak() && !cause.hasShared()) {
      leading(all)
          .ifPresent(first -> {
            all.remove(first);
            all.addFirst(
                new Explained(
                    first.suspect.toBuilder()
                        .setWeak(false)
                        .setConfidence(Confidence.STRONG)
                        .build(),
                    first.pods.map(PodExplanation::decisive)));
            result.setWeak(false);
          });
    }
    all.stream()
        .limit(Math.max(1, cause.getSuspectsCount()))
        .forEach(one -> result.addSuspects(message(one)));
    String node = all.isEmpty() ? "" : all.getFirst().lostNode();
    if (!node.isEmpty()
        && (!cause.hasShared()
            || cause.getShared().getValue().equals(node)
            || SYMPTOMS.contains(cause.getShared().getKind()))) {
      result.setShared(shared(node, all, cause.getShared())).setWeak(false);
    }
    return result.setSummary(CauseSentence.of(result.build()).inUtc()).build();
  }

  /** The requested service can have a fault that no span shows, such as a stuck rollout. */
  private Optional<Explained> leading(List<Explained> all) {
    String service = query.request().getService();
    Optional<Explained> decisive = all.stream().filter(Explained::isDecisive).findFirst();
    return decisive.isPresent() || service.isEmpty()
        ? decisive
        : all.stream()
            .filter(one -> one.suspect.getService().equals(service))
            .findFirst()
            .or(() ->
                Optional.of(
                    explained(
                        Suspect.newBuilder()
                            .setService(service)
                            .setType(GraphNode.Type.TYPE_SERVICE)
                            .build())))
            .filter(one -> one.pods.isPresent());
  }

  private Explained explained(Suspect suspect) {
    TimeRange range = query.range();
    long end = range.endUnixNanos();
    TimeRange read =
        new TimeRange(
            Math.max(
                ClusterReader.before(range.startUnixNanos()).startUnixNanos(),
                end - READ_NANOS_MAX),
            end);
    boolean isSlow =
        suspect.getDetailsList().stream()
            .anyMatch(one ->
                one.getKind() == Evidence.Kind.KIND_SELF_TIME
                    || one.getKind() == Evidence.Kind.KIND_CALL_TIME);
    return new Explained(
        suspect,
        serviceOf(suspect).stream()
            .flatMap(service ->
                workloads.of(service, query.request().getEnvironment(), read).workloads().stream())
            .flatMap(one ->
                Stream.concat(
                    PodExplanation.ofLoss(one, range, query.baseline()).stream(),
                    isSlow
                        ? PodExplanation.ofThrottling(one, range, query.baseline()).stream()
                        : Stream.empty()))
            .min(Comparator.comparing(one -> !one.affectsRequests())));
  }

  /** A dependency in the cluster usually has the name of its workload. */
  private static Optional<String> serviceOf(Suspect suspect) {
    if (suspect.getType() == GraphNode.Type.TYPE_SERVICE) {
      return Optional.of(suspect.getService());
    }
    return Optional.of(CLUSTER_ADDRESS.matcher(suspect.getService()))
        .filter(Matcher::matches)
        .map(
            address -> (address.group(2) == null ? "" : address.group(2) + "/") + address.group(1));
  }

  private static Suspect message(Explained explained) {
    Suspect suspect = explained.suspect;
    if (explained.pods.isEmpty()) {
      return suspect;
    }
    PodExplanation pods = explained.pods.get();
    String clause =
        pods.clause()
            + (pods.event().isEmpty() ? "" : ", with the event " + Wording.quoted(pods.event()));
    String sentence = Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
    Evidence.Builder evidence =
        Evidence.newBuilder()
            .setKind(Evidence.Kind.KIND_POD)
            .setText(sentence)
            .setMessage(pods.event());
    if (suspect.getType() == GraphNode.Type.TYPE_SERVICE) {
      evidence.setService(suspect.getService());
    }
    return explained.isDecisive()
        ? suspect.toBuilder()
            .addDetails(0, evidence)
            .setChange(clause)
            .setEvidence((sentence + ". " + suspect.getEvidence()).strip())
            .build()
        : suspect.toBuilder().addDetails(evidence).build();
  }

  private static SharedCause shared(String node, List<Explained> all, SharedCause known) {
    Set<String> services = new TreeSet<>(known.getServicesList());
    List<String> suspects =
        all.stream()
            .filter(one -> one.lostNode().equals(node))
            .map(one -> one.suspect.getService())
            .sorted()
            .toList();
    services.addAll(suspects);
    return SharedCause.newBuilder()
        .setSubject("node " + Wording.quoted(node))
        .setChange("it is not ready, and its pods include those of " + String.join(", ", suspects))
        .addAllServices(services)
        .setAttribute(Location.Kind.NODE.attribute())
        .setValue(node)
        .build();
  }
}
