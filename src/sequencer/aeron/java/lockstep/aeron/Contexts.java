package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.File;
import java.security.Security;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;

/** Shared settings of a member's components: channels, buffers, time-outs. Callers add the rest. */
final class Contexts {
  private static final long CLIENT_LIVENESS_NS = TimeUnit.SECONDS.toNanos(120);

  static {
    // A replaced container keeps its name but gets a new address. By default, Java would send to
    // the old address for 30 s.
    Security.setProperty("networkaddress.cache.ttl", "2");
  }

  private Contexts() {}

  static MediaDriver.Context driver(final Settings settings, final ErrorHandler errors) {
    final int socketBytes = settings.integer("socket.bytes");
    return new MediaDriver.Context()
        .aeronDirectoryName(settings.text("aeron.dir"))
        .threadingMode(ThreadingMode.INVOKER)
        .termBufferSparseFile(true)
        .dirDeleteOnStart(true)
        .dirDeleteOnShutdown(true)
        // 8,192 counters, of which about a hundred are used. All of this memory is written at
        // startup, and the default is eight times as large.
        .counterValuesBufferLength(1 << 20)
        .mtuLength(settings.integer("mtu"))
        .ipcMtuLength(settings.integer("mtu"))
        .ipcTermBufferLength(settings.integer("ipc.term.bytes"))
        .publicationTermBufferLength(settings.integer("ipc.term.bytes"))
        .socketSndbufLength(socketBytes)
        .socketRcvbufLength(socketBytes)
        .initialWindowLength(socketBytes / 2)
        .spiesSimulateConnection(true)
        // The driver's clients are in this process and exit with it, but a slow disk may delay
        // them.
        .clientLivenessTimeoutNs(CLIENT_LIVENESS_NS)
        .publicationUnblockTimeoutNs(2 * CLIENT_LIVENESS_NS)
        .timerIntervalNs(settings.number("driver.timer.ns"))
        .epochClock(SteadyClock::millis)
        .statusMessageTimeoutNs(settings.number("driver.status.ns"))
        .flowControlReceiverTimeoutNs(settings.number("driver.receiver.ns"))
        .errorHandler(errors);
  }

  static Archive.Context archive(
      final Settings settings, final AgentInvoker driver, final ErrorHandler errors) {
    final String anyPort = "aeron:udp?endpoint=" + settings.text("host") + ":0";
    return new Archive.Context()
        .aeronDirectoryName(settings.text("aeron.dir"))
        .archiveDir(new File(settings.text("archive.dir")))
        .threadingMode(ArchiveThreadingMode.INVOKER)
        .mediaDriverAgentInvoker(driver)
        .controlChannel("aeron:udp?endpoint=" + settings.text("archive.endpoint"))
        .localControlChannel("aeron:ipc?term-length=64k")
        .recordingEventsEnabled(false)
        .replicationChannel(anyPort)
        .epochClock(SteadyClock::millis)
        .segmentFileLength(settings.integer("segment.bytes"))
        .lowStorageSpaceThreshold(settings.integer("segment.bytes"))
        .fileSyncLevel(settings.integer("file.sync"))
        .catalogFileSyncLevel(settings.integer("file.sync"))
        .archiveClientContext(new AeronArchive.Context().controlResponseChannel(anyPort))
        .errorHandler(errors);
  }

  /** For a client of the archive in this process. */
  static AeronArchive.Context localArchive(final Settings settings) {
    return new AeronArchive.Context()
        .aeronDirectoryName(settings.text("aeron.dir"))
        .controlRequestChannel("aeron:ipc?term-length=64k")
        .controlResponseChannel("aeron:ipc?term-length=64k");
  }

  /** Gives the archive client its own Aeron client, which must use the driver's clock. */
  static AeronArchive.Context withOwnClient(final AeronArchive.Context archive) {
    return archive
        .aeron(
            Aeron.connect(
                new Aeron.Context()
                    .aeronDirectoryName(archive.aeronDirectoryName())
                    .epochClock(SteadyClock::millis)
                    .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)))
        .ownsAeronClient(true);
  }

  /** Like the client that a cluster component would create, but its waits make the driver run. */
  static Aeron.Context client(final Settings settings, final ErrorHandler errors) {
    return new Aeron.Context()
        .aeronDirectoryName(settings.text("aeron.dir"))
        .errorHandler(errors)
        .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
        .awaitingIdleStrategy(new StepIdle())
        .epochClock(SteadyClock::millis);
  }

  static ClusteredServiceContainer.Context service(
      final Settings settings, final ErrorHandler errors) {
    return new ClusteredServiceContainer.Context()
        .aeronDirectoryName(settings.text("aeron.dir"))
        .clusterDir(new File(settings.text("cluster.dir")))
        .archiveContext(localArchive(settings))
        .epochClock(SteadyClock::millis)
        .logFragmentLimit(settings.integer("fragments"))
        .errorHandler(errors);
  }

  static ConsensusModule.Context consensus(final Settings settings, final ErrorHandler errors) {
    return new ConsensusModule.Context()
        .aeronDirectoryName(settings.text("aeron.dir"))
        .clusterDir(new File(settings.text("cluster.dir")))
        .clusterMemberId(settings.integer("member"))
        .clusterMembers(settings.text("members"))
        // Members communicate over the log and the consensus channel; the only client uses IPC. The
        // module requires a UDP channel too: a spy channel reads within this process and opens no
        // socket to others.
        .ingressChannel("aeron-spy:aeron:udp?endpoint=127.0.0.1:9|term-length=64k")
        .isIpcIngressAllowed(true)
        .ingressFragmentLimit(settings.integer("fragments"))
        .egressChannel("aeron:ipc?term-length=64k")
        .consensusChannel("aeron:udp?term-length=64k")
        .replicationChannel("aeron:udp?endpoint=" + settings.text("host") + ":0")
        .logChannel("aeron:udp?term-length=" + settings.text("log.term.bytes") + "|fc=max")
        .archiveContext(localArchive(settings))
        .clusterClock(new SteadyClock())
        // The exchange has no timers. The default, a wheel, takes seconds to pass a gap of months
        // between the log's time and a new leader's clock, and the driver cannot run meanwhile.
        .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
        .epochClock(SteadyClock::millis)
        .leaderHeartbeatTimeoutNs(settings.number("heartbeat.timeout.ns"))
        .leaderHeartbeatIntervalNs(settings.number("heartbeat.interval.ns"))
        .electionTimeoutNs(settings.number("election.timeout.ns"))
        .electionStatusIntervalNs(settings.number("election.status.ns"))
        .startupCanvassTimeoutNs(settings.number("canvass.timeout.ns"))
        .sessionTimeoutNs(settings.number("session.timeout.ns"))
        .fileSyncLevel(settings.integer("file.sync"))
        .errorHandler(errors);
  }
}
