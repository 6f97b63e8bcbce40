package io.heliograph.analysis.cause.evidence;

import io.heliograph.analysis.cause.sample.Instance;
import io.heliograph.api.message.KeyValues;
import io.heliograph.api.v1.Evidence;
import io.heliograph.api.v1.SeriesChange;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds the services whose use of a resource, such as CPU or memory, has increased. */
public final class ResourceClues {

  /** The metrics in which a higher value means more pressure, in any naming convention. */
  private static final String PRESSURE =
      "(?i)(.*[._:])?(cpu|mem|memory|heap|rss|gc|throttled|pressure|load|load[0-9]+|filesystem|fds|threads?|goroutines?)([._:].*)?";

  /** The names and attribute values of series that measure spare capacity. */
  private static final Pattern SPARE =
      Pattern.compile("(?i)(^|[._:])(idle|free|avail|available|limit|max|cached)($|[._:])");

  /** The standard deviation of a level's logarithm between healthy ranges. */
  private static final double DRIFT = 0.35;

  /** Changes below this fraction of a core or of a limit are noise. */
  private static final double IDLE = 0.05;

  /** Counts of garbage collections and their objects, which say nothing about the time lost. */
  private static final Pattern COLLECTION_COUNT =
      Pattern.compile("(?i)(?!.*[._:](time|duration|pause|seconds|cpu))(.*[._:])?gc[._:].*");

  /** The limit for series of rare events, whose variation a short baseline does not show. */
  private static final double RARE_EVENT_STRENGTH_MAX = 0.3;

  private static final Pattern OF_HOST = Pattern.compile("(system|node|k8s.node)[._].*");

  private ResourceClues() {}

  /**
   * Selects the resource metrics of some instances: by service, pod or host.
   *
   * @param environment applies to series that are selected by service
   */
  public static Filter filter(Collection<Instance> instances, Filter environment) {
    return Filter.and(
        new Filter.Regex(Field.intrinsic("name"), PRESSURE),
        Filter.or(
            Filter.and(
                Filter.ofServices(
                    instances.stream().map(Instance::service).distinct().sorted().toList()),
                environment),
            in(Field.attribute(Level.RESOURCE, Instance.POD_KEY), instances, Instance::pod),
            in(Field.attribute(Level.RESOURCE, Instance.HOST_KEY), instances, Instance::host)));
  }

  private static Filter in(
      Field field, Collection<Instance> instances, Function<Instance, String> part) {
    List<Value> values =
        instances.stream()
            .map(part)
            .filter(text -> !text.isEmpty())
            .distinct()
            .sorted()
            .map(Value::of)
            .toList();
    return values.isEmpty() ? Filter.NONE : new Filter.In(field, values);
  }

  /** The clues from the changed series that {@link #filter} selects. */
  public static List<Clue> find(List<SeriesChange> changes, Collection<Instance> instances) {
    List<Clue> clues = new ArrayList<>();
    for (SeriesChange change : changes) {
      double strength = strength(change);
      if (strength > 0) {
        add(change, instances, strength, clues);
      }
    }
    return clues;
  }

  private static double strength(SeriesChange change) {
    boolean isSpare =
        SPARE.matcher(change.getMetric()).find()
            || change.getAttributesList().stream()
                .anyMatch(attribute -> SPARE.matcher(attribute.getValue().getStringValue()).find());
    double floor = Math.max(floor(change), change.getMean() / 100);
    if (isSpare || change.getBaselineMean() < 0 || change.getMean() <= 0) {
      return 0;
    }
    double drifts =
        Math.log((change.getMean() + floor) / (change.getBaselineMean() + floor)) / DRIFT;
    // The score is in standard deviations of the series' own baseline.
    double strength = Clue.strength(Math.min(drifts, change.getScore()));
    boolean isRareEvent =
        change.getBaselineMean() == 0 || COLLECTION_COUNT.matcher(change.getMetric()).matches();
    return isRareEvent ? Math.min(strength, RARE_EVENT_STRENGTH_MAX) : strength;
  }

  /**
   * The noise floor. Assumes that the unit is a percentage, or else a ratio, cores or seconds per
   * second. Counts and bytes are far above the floor.
   */
  private static double floor(SeriesChange change) {
    boolean isPercentage = change.getUnit().equals("%") || change.getMetric().contains("percent");
    return isPercentage ? 100 * IDLE : IDLE;
  }

  private static List<String> owners(SeriesChange change, Collection<Instance> instances) {
    ServiceId id =
        new ServiceId(attribute(change, ServiceId.NAMESPACE), attribute(change, "service.name"));
    List<String> named =
        instances.stream()
            .map(Instance::service)
            .filter(name -> !attribute(change, "service.name").isEmpty() && id.isSelectedBy(name))
            .distinct()
            .toList();
    String pod = pod(change, instances);
    List<String> onHost = services(instances, Instance::host, attribute(change, Instance.HOST_KEY));
    return !named.isEmpty()
        ? named
        : pod.isEmpty() ? onHost : services(instances, Instance::pod, pod);
  }

  /**
   * The pod that a series describes; empty for a host. A Collector can add its own pod to any
   * resource that has none, such as those of cAdvisor and of the node.
   */
  private static String pod(SeriesChange change, Collection<Instance> instances) {
    String label = KeyValues.find(change.getAttributesList(), "pod");
    String pod = label.isEmpty() ? attribute(change, Instance.POD_KEY) : label;
    return OF_HOST.matcher(change.getMetric()).matches()
            && services(instances, Instance::pod, pod).isEmpty()
        ? ""
        : pod;
  }

  private static List<String> services(
      Collection<Instance> instances, Function<Instance, String> part, String value) {
    return instances.stream()
        .filter(instance -> !value.isEmpty() && part.apply(instance).equals(value))
        .map(Instance::service)
        .distinct()
        .sorted()
        .toList();
  }

  private static void add(
      SeriesChange change, Collection<Instance> instances, double strength, List<Clue> clues) {
    String pod = pod(change, instances);
    String location = pod.isEmpty() ? attribute(change, Instance.HOST_KEY) : pod;
    String text =
        "%s%s averages %s, up from %s"
            .formatted(
                Wording.quoted(change.getMetric()),
                location.isEmpty() ? "" : " on " + Wording.quoted(location),
                Wording.number(change.getMean()),
                Wording.number(change.getBaselineMean()));
    for (String service : owners(change, instances)) {
      clues.add(
          Clue.ofService(
              service,
              strength,
              Clue.text(Evidence.Kind.KIND_RESOURCE, "The metric " + text, text)
                  .with(evidence -> evidence.setMetric(change.getMetric()))));
    }
  }

  private static String attribute(SeriesChange change, String key) {
    return KeyValues.find(change.getResource().getAttributesList(), key);
  }
}
