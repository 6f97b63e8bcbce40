package io.heliograph.receiver.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Slice;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the sender in the labels of each series of a request. Consecutive series mostly have the
 * same one, which is then not decoded again. Confined to one thread.
 */
public final class HaLabels {

  /**
   * The Prometheus Operator's shards scrape different targets, but differ only in this part of the
   * replica label.
   */
  private static final Pattern OPERATOR_SHARD = Pattern.compile("-shard-(\\d++)-\\d++$");

  /**
   * @param clusterLabelValues equal for the replicas that share an election
   */
  public record Sender(List<String> clusterLabelValues, String replica) {}

  /** The replica label, then the cluster labels. */
  private final List<byte[]> names;

  private final List<Slice> values;
  private Optional<Sender> sender = Optional.empty();
  private long shardHash;

  HaLabels(String replicaLabel, List<String> clusterLabels) {
    names =
        Stream.concat(Stream.of(replicaLabel), clusterLabels.stream())
            .map(name -> name.getBytes(UTF_8))
            .toList();
    values = names.stream().map(_ -> new Slice()).toList();
  }

  /** Empty if the series has no replica label. */
  public Optional<Sender> senderOf(LabelSet series) {
    boolean isSame = true;
    for (int i = 0; i < names.size(); i++) {
      Slice value = series.value(names.get(i));
      isSame &= values.get(i).contentEquals(value);
      values.get(i).wrap(value);
    }
    if (!isSame) {
      sender = values.getFirst().isEmpty() ? Optional.empty() : Optional.of(decode());
    }
    return sender;
  }

  private Sender decode() {
    String replica = PushLabel.shown(values.getFirst());
    Matcher shard = OPERATOR_SHARD.matcher(replica);
    String shardNumber = shard.find() ? shard.group(1) : "";
    shardHash = shardNumber.hashCode();
    return new Sender(
        Stream.concat(values.stream().skip(1).map(PushLabel::shown), Stream.of(shardNumber))
            .toList(),
        replica);
  }

  String replicaLabel() {
    return new String(names.getFirst(), UTF_8);
  }

  /**
   * A hash of the series that {@link #senderOf} read last, which is equal for all its replicas and
   * on all servers.
   */
  public long keyOf(LabelSet series) {
    long hash = shardHash;
    for (int i = 0; i < series.size(); i++) {
      PushLabel label = series.at(i);
      if (!label.isNamed(names.getFirst())) {
        hash = hash(label.value(), hash(label.name(), hash));
      }
    }
    return hash;
  }

  private static long hash(Slice text, long seed) {
    return ByteHash.hash(text.array(), text.offset(), text.length(), seed);
  }

  public void removeReplicaLabel(LabelSet series) {
    series.remove(names.getFirst());
  }
}
