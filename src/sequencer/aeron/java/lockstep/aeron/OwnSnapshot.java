package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterSessionEncoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.cluster.service.SnapshotTaker;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Aeron's part of a snapshot that this member takes alone, while the log goes on (ADR 0017).
 *
 * <p>Aeron's own snapshot stops the log to save the consensus module's state. The exchange uses no
 * timers and no service messages, so that state is only the open sessions, which the service knows
 * too. This class writes the same two recordings from them, and Aeron loads them like its own.
 *
 * <p>Threads: the service thread constructs it, just after an entry. poll runs on the sequencer
 * thread, and record on a thread that may block.
 */
final class OwnSnapshot {
  private static final String CHANNEL = "aeron:ipc?alias=snapshot|term-length=64k";
  private static final long STEP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

  private final ConsensusModule.Context context;
  private final long position;
  private final long timestamp;
  private final long term;
  private final List<ClientSession> sessions;
  private final DirectBuffer serviceRecord;
  private volatile FutureTask<Void> listing;
  private volatile boolean isAbandoned;

  OwnSnapshot(final ConsensusModule.Context context, final ExchangeService service) {
    final Cluster cluster = service.cluster();
    this.context = context;
    position = cluster.logPosition();
    timestamp = cluster.time();
    term = service.term();
    sessions = List.copyOf(cluster.clientSessions());
    serviceRecord = service.snapshotRecord();
  }

  /** Returns once the recording log lists this snapshot. The caller must sync the files. */
  void record() throws InterruptedException, ExecutionException {
    try (AeronArchive archive =
        AeronArchive.connect(Contexts.withOwnClient(context.archiveContext().clone()))) {
      final long ofService = recordOne(archive, Writer::writeService);
      final long ofModule = recordOne(archive, Writer::writeModule);
      listing = new FutureTask<>(() -> list(ofService, ofModule), null);
    }
    await(listing::isDone);
    listing.get();
  }

  /** The recording log belongs to the consensus module's thread. */
  void poll() {
    if (listing != null && !isAbandoned) {
      listing.run(); // only the first call has an effect
    }
  }

  /** Makes record fail soon. Any thread may call this. */
  void abandon() {
    isAbandoned = true;
  }

  private void list(final long ofService, final long ofModule) {
    final RecordingLog log = context.recordingLog();
    final long termBase = log.getTermEntry(term).termBaseLogPosition;
    log.appendSnapshot(ofService, term, termBase, position, timestamp, 0);
    log.appendSnapshot(
        ofModule, term, termBase, position, timestamp, ConsensusModule.Configuration.SERVICE_ID);
  }

  /** Returns the id of a new, complete recording. */
  private long recordOne(final AeronArchive archive, final Consumer<Writer> write) {
    final Aeron client = archive.context().aeron();
    final CountersReader counters = client.countersReader();
    final int stream = context.snapshotStreamId();
    final long recording;
    try (ExclusivePublication publication = client.addExclusivePublication(CHANNEL, stream)) {
      final int session = publication.sessionId();
      archive.startRecording(
          ChannelUri.addSessionId(CHANNEL, session), stream, SourceLocation.LOCAL, true);
      await(() -> RecordingPos.findCounterIdBySession(counters, session, archive.archiveId()) >= 0);
      final int counter = RecordingPos.findCounterIdBySession(counters, session, archive.archiveId());
      recording = RecordingPos.getRecordingId(counters, counter);
      write.accept(new Writer(publication));
      await(
          () ->
              counters.getCounterValue(counter) >= publication.position()
                  && RecordingPos.isActive(counters, counter, recording));
    }
    await(() -> archive.getStopPosition(recording) != AeronArchive.NULL_POSITION);
    return recording;
  }

  private void await(final BooleanSupplier isDone) {
    final StepIdle idle = new StepIdle();
    for (final long beganNs = System.nanoTime(); !isDone.getAsBoolean(); idle.idle()) {
      if (isAbandoned || System.nanoTime() - beganNs > STEP_TIMEOUT_NS) {
        throw new IllegalStateException(isAbandoned ? "stopped" : "timed out");
      }
    }
  }

  private final class Writer extends SnapshotTaker {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();

    Writer(final ExclusivePublication publication) {
      super(publication, new StepIdle(), null);
    }

    void writeService() {
      mark(ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.BEGIN);
      for (final ClientSession session : sessions) {
        final ClientSessionEncoder message =
            new ClientSessionEncoder()
                .wrapAndApplyHeader(buffer, 0, messageHeaderEncoder)
                .clusterSessionId(session.id())
                .responseStreamId(session.responseStreamId())
                .responseChannel(session.responseChannel())
                .putEncodedPrincipal(session.encodedPrincipal(), 0, session.encodedPrincipal().length);
        offer(buffer, 0, message.limit());
      }
      mark(ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.END);
      offer(serviceRecord, 0, serviceRecord.capacity());
    }

    /** The module's next session id follows from the sessions that it loads. */
    void writeModule() {
      mark(ConsensusModule.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.BEGIN);
      for (final ClientSession session : sessions) {
        final ClusterSessionEncoder message =
            new ClusterSessionEncoder()
                .wrapAndApplyHeader(buffer, 0, messageHeaderEncoder)
                .clusterSessionId(session.id())
                .correlationId(Aeron.NULL_VALUE)
                .openedLogPosition(position) // shows that the opening is committed
                .timeOfLastActivity(Aeron.NULL_VALUE)
                .closeReason(CloseReason.NULL_VAL)
                .responseStreamId(session.responseStreamId())
                .responseChannel(session.responseChannel());
        offer(buffer, 0, message.limit());
      }
      mark(ConsensusModule.Configuration.SNAPSHOT_TYPE_ID, SnapshotMark.END);
    }

    private void mark(final long type, final SnapshotMark mark) {
      markSnapshot(
          type, position, term, 0, mark, context.clusterClock().timeUnit(), context.appVersion());
    }
  }
}
