package io.heliograph.upgrade.detection;

import static io.heliograph.upgrade.detection.StateCopy.FLAG;
import static io.heliograph.upgrade.detection.StateCopy.INT;
import static io.heliograph.upgrade.detection.StateCopy.OBSERVATION;
import static io.heliograph.upgrade.detection.StateCopy.WORD;

import com.google.common.hash.Hashing;
import io.heliograph.base.encoding.CorruptBytesException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the serialized state of a detector to version 11. The methods follow the {@code
 * transfer} methods of {@code alerting/detection}, and are named after their classes.
 *
 * <p>The versions added these fields:
 *
 * <ol start="2">
 *   <li>symptoms, and the end and impact of findings;
 *   <li>monitors other than operations, tails and the time zone;
 *   <li>the history of sampling (77075f8);
 *   <li>gross failures (f3fa060);
 *   <li>the onsets and pauses of anomalies (080d914);
 *   <li>the runs of rare failed and slow calls (064b7a6);
 *   <li>the causes of incidents, their evidence, and idle steps;
 *   <li>silent and lost locations, and the error logs of services (6fe9f85);
 *   <li>the total calls of findings (3e5e425);
 *   <li>the detectors of environments, in place of the requests of each environment; the rates of
 *       services; and the calls that were not observed.
 * </ol>
 */
record DetectorStates(StateCopy copy) {

  private static final int MAGIC = 0x48_44_45_54;
  private static final int VERSION = 11;
  private static final int HEADER_BYTES = 2 * INT;

  private static final int CALL_BASELINE = 7 * WORD;
  private static final int EMPTY_CALL_HISTORY = CALL_BASELINE + 2 * INT;
  private static final int POD_OUTCOMES = 8 * WORD;
  private static final int LOSS_LOG = WORD + 15 * (WORD + INT);

  static boolean isOld(byte[] state) {
    return state.length >= HEADER_BYTES + INT && version(state) >= 1 && version(state) < VERSION;
  }

  private static int version(byte[] state) {
    return ByteBuffer.wrap(state).getInt(INT);
  }

  /**
   * @throws CorruptBytesException unless it is an intact state of an old version
   */
  static byte[] converted(byte[] old) {
    if (!isOld(old) || ByteBuffer.wrap(old).getInt(old.length - INT) != checksum(old)) {
      throw new CorruptBytesException("detector state is corrupt");
    }
    ByteBuffer content = ByteBuffer.wrap(old, HEADER_BYTES, old.length - HEADER_BYTES - INT);
    StateCopy copy = new StateCopy(content, version(old));
    copy.out().writeInt(MAGIC);
    copy.out().writeInt(VERSION);
    new DetectorStates(copy).detector();
    copy.zeros(INT);
    byte[] state = copy.finish();
    ByteBuffer.wrap(state).putInt(state.length - INT, checksum(state));
    return state;
  }

  private static int checksum(byte[] state) {
    return Hashing.crc32c().hashBytes(state, 0, state.length - INT).asInt();
  }

  private void detector() {
    copy.bytes(WORD + INT);
    callGraph();
    copy.since(8, 3 * INT, this::locationMonitor);
    copy.since(9, 2 * INT, this::locationActivityAndLostLocations);
    copy.list(() -> new AnomalyState(copy).openIncident());
    missingSpansDetector();
    waitingOperations();
    List<String> services = new ArrayList<>();
    copy.list(() -> services.add(serviceDetector()));
    copy.list(this::decision);
    copy.bytesSince(3, WORD); // the pause
    environments(services);
  }

  /**
   * The old baselines are those of the sum of each service's environments, so all services are
   * shared. The server retrains those that prove to have several.
   */
  private void environments(List<String> services) {
    copy.zeros(2 * INT); // separate detectors, and the environments of the main one
    copy.out().writeInt(services.size());
    for (String service : services) {
      copy.write(service);
      copy.zeros(INT); // the environments in which it has been seen
    }
    copy.zeros(INT); // the environments of incidents
  }

  /** Without a list of nodes, the edges create them. */
  private void callGraph() {
    copy.since(8, INT, () -> copy.list(this::node));
    copy.list(this::edge);
  }

  private void node() {
    copy.text();
    callHistory(); // requests
    callHistory(); // sends
    callHistory(); // elsewhere
    copy.since(9, EMPTY_CALL_HISTORY, this::callHistory); // error logs
    new DetectorStates(copy.discarding()).requestsOfEnvironments();
  }

  private void requestsOfEnvironments() {
    copy.list(() -> {
      copy.text();
      callHistory();
    });
  }

  private void edge() {
    copy.texts(2);
    copy.bytes(WORD);
    if (copy.has(8)) {
      copy.text();
    } else {
      copy.write("SERVICE");
    }
    copy.since(8, EMPTY_CALL_HISTORY, this::callHistory);
  }

  private void callHistory() {
    copy.bytes(CALL_BASELINE);
    copy.listOf(5 * WORD);
    copy.bytes(INT);
  }

  private void locationMonitor() {
    copy.bytes(INT);
    copy.list(() -> {
      copy.texts(2);
      copy.list(this::location);
      copy.bytes(2 * POD_OUTCOMES);
    });
    int anomalies = copy.list(this::locationAnomaly);
    copy.bytes(anomalies * INT); // their ages
  }

  private void locationAnomaly() {
    location();
    copy.bytes(INT + WORD);
    copy.list(copy::text);
    copy.list(copy::text);
  }

  private void location() {
    copy.bytes(INT);
    copy.text();
  }

  private void locationActivityAndLostLocations() {
    copy.list(() -> {
      location();
      copy.text();
      copy.bytes(2 * WORD + INT);
    });
    copy.list(() -> {
      copy.texts(3);
      copy.list(copy::text);
    });
  }

  private void missingSpansDetector() {
    copy.bytes(FLAG + 2 * INT);
    copy.bytesSince(3, INT + FLAG + INT);
    copy.since(3, INT, () -> copy.listOf(WORD + INT)); // recurring gaps
  }

  private void waitingOperations() {
    copy.bytes(WORD);
    copy.list(() -> {
      copy.operation();
      copy.bytes(WORD);
    });
    copy.list(copy::operation);
  }

  /** Returns the name of the service. */
  private String serviceDetector() {
    MonitorState monitors = new MonitorState(copy);
    String name = copy.text();
    copy.list(monitors::monitor);
    copy.bytes(2 * INT + FLAG); // the alert
    copy.listOf(WORD + INT); // past evidence
    copy.bytes(LOSS_LOG + 3 * WORD);
    copy.text(); // the service's version
    copy.bytes(2 * WORD);
    copy.since(2, INT, () -> copy.list(this::symptom));
    copy.bytesSince(2, FLAG);
    copy.since(3, INT, () -> copy.list(monitors::monitor));
    if (copy.has(3)) {
      copy.text();
    } else {
      copy.write("UTC");
    }
    copy.bytesSince(3, 2 * WORD);
    copy.bytesSince(4, 2 * WORD); // the history of sampling
    copy.zeros(2 * WORD); // the rates that show a move to another environment
    return name;
  }

  private void symptom() {
    copy.operation();
    copy.text();
    long start = copy.bytes(2 * WORD + 2 * OBSERVATION).getLong();
    copy.listOf(OBSERVATION);
    copy.bytes(WORD + FLAG);
    copy.bytesSince(6, 3 * OBSERVATION + WORD);
    long resumed = copy.has(6) ? copy.take(WORD).getLong() : start;
    copy.out().writeLong(resumed);
  }

  private void decision() {
    copy.bytes(WORD);
    copy.text();
    copy.bytes(
        switch (copy.bytes(FLAG).get()) {
          case 1 -> WORD; // a limit
          case 2 -> 2 * WORD; // a limit for noise, and its end
          default -> 0;
        });
  }
}
