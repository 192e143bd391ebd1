import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule.Configuration;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.TimeoutException;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tries to connect to a node with Aeron's own clients.
 *
 * - `archive HOST:PORT OWN-HOST` requests the node's log.
 * - `ingress MEMBERS OWN-HOST` (MEMBERS: 0=HOST:PORT,1=…) requests a session that may write to the log.
 * - `candidacy HOST:PORT OWN-HOST MEMBER TERM` requests a node's vote as MEMBER, claiming the longest log.
 * - `leadership HOST:PORT OWN-HOST MEMBER TERM` sends the message that MEMBER sends just before it leads TERM.
 *
 * With an extra argument DIR, the last two modes create DIR/ready and send only once DIR/go exists.
 * Exit code 0: success; 3: no node responded.
 */
final class AeronIntruder {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final int TERM_BYTES = 64 << 10;

  public static void main(final String[] arguments) throws IOException {
    final String own = "aeron:udp?endpoint=" + arguments[2] + ":0";
    final MediaDriver.Context context = new MediaDriver.Context()
                                            .threadingMode(ThreadingMode.SHARED)
                                            .sharedIdleStrategy(new SleepingMillisIdleStrategy())
                                            .publicationTermBufferLength(TERM_BYTES)
                                            .dirDeleteOnStart(true)
                                            .dirDeleteOnShutdown(true);
    try (MediaDriver driver = MediaDriver.launchEmbedded(context)) {
      if (arguments[0].equals("archive")) {
        requestLog(driver.aeronDirectoryName(), arguments[1], own);
      } else if (arguments[0].equals("candidacy")) {
        send(driver.aeronDirectoryName(), arguments[1],
            candidacy(Integer.parseInt(arguments[3]), Long.parseLong(arguments[4])), arguments);
      } else if (arguments[0].equals("leadership")) {
        send(driver.aeronDirectoryName(), arguments[1],
            leadership(Integer.parseInt(arguments[3]), Long.parseLong(arguments[4])), arguments);
      } else {
        requestSession(driver.aeronDirectoryName(), arguments[1], own);
      }
      System.out.println("connected");
    } catch (final TimeoutException ex) {
      System.out.println("no response: " + ex.getMessage());
      System.exit(3);
    }
  }

  private static void requestLog(final String directory, final String node, final String own) {
    try (AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                 .aeronDirectoryName(directory)
                 .controlRequestChannel("aeron:udp?endpoint=" + node)
                 .controlResponseChannel(own)
                 .idleStrategy(new SleepingMillisIdleStrategy())
                 .messageTimeoutNs(TIMEOUT_NS))) {
      archive.listRecordings(0, 100,
          (session, correlation, recording, startTime, stopTime, start, stop, term, segment, length,
              mtu, logSession, stream, stripped, original,
              source) -> System.out.println("recording " + recording + " of " + original));
    }
  }

  private static void requestSession(final String directory, final String nodes, final String own) {
    AeronCluster
        .connect(new AeronCluster.Context()
                .aeronDirectoryName(directory)
                .ingressChannel("aeron:udp")
                .ingressEndpoints(nodes)
                .egressChannel(own)
                .idleStrategy(new SleepingMillisIdleStrategy())
                .messageTimeoutNs(TIMEOUT_NS))
        .close();
  }
  private static DirectBuffer candidacy(final int member, final long term) {
    final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    new RequestVoteEncoder()
        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
        .logLeadershipTermId(term - 1)
        .logPosition(Long.MAX_VALUE)
        .candidateTermId(term)
        .candidateMemberId(member)
        .protocolVersion(Configuration.PROTOCOL_SEMANTIC_VERSION);
    return new UnsafeBuffer(message, 0, MessageHeaderEncoder.ENCODED_LENGTH + RequestVoteEncoder.BLOCK_LENGTH);
  }

  private static DirectBuffer leadership(final int member, final long term) {
    final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    new NewLeadershipTermEncoder()
        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
        .logLeadershipTermId(term)
        .nextLeadershipTermId(term)
        .nextTermBaseLogPosition(0)
        .nextLogPosition(Aeron.NULL_VALUE)
        .leadershipTermId(term)
        .termBaseLogPosition(0)
        .logPosition(0)
        .commitPosition(0)
        .leaderRecordingId(0)
        .timestamp(0)
        .leaderMemberId(member)
        .logSessionId(1)
        .appVersion(SemanticVersion.compose(0, 0, 1))
        .isStartup(BooleanType.FALSE);
    return new UnsafeBuffer(message, 0, MessageHeaderEncoder.ENCODED_LENGTH + NewLeadershipTermEncoder.BLOCK_LENGTH);
  }

  /** Sends the message repeatedly, because a node may act on it only in a certain state. */
  private static void send(final String directory, final String node, final DirectBuffer message,
      final String[] arguments) throws IOException {
    try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(directory));
        ExclusivePublication messages = aeron.addExclusivePublication(
            "aeron:udp?endpoint=" + node, Configuration.CONSENSUS_STREAM_ID_DEFAULT)) {
      if (arguments.length > 5) {
        new File(arguments[5], "ready").createNewFile();
        while (!new File(arguments[5], "go").exists()) {
          LockSupport.parkNanos(PAUSE_NS);
        }
      }
      final long until = System.nanoTime() + TIMEOUT_NS;
      while (System.nanoTime() < until) {
        messages.offer(message);
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
  }
}
