package lockstep.aeron;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * This member's recording of the cluster log: purges its oldest part and the records of old
 * snapshots, or copies all of it while it grows.
 *
 * <p>It blocks on the archive, so it runs on its own thread. It has its own client, because the
 * other clients belong to their threads. Only one operation may run at a time: a log that is being
 * copied must not be purged.
 */
final class RecordedLog implements AutoCloseable {
  private static final String SEGMENT_SUFFIX = ".rec";
  // An older release may have left many, and the caller has other duties.
  private static final int MAX_PURGED_RECORDINGS = 256;
  private static final long RECORDING_WAIT_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ConsensusModule.Context context;
  private final File archiveDirectory;
  private final AeronArchive client;
  private final long recordingId;
  private final int segmentBytes;
  private final int termBytes;
  private long start;

  private record Recording(long id, long start, long stop, int segmentBytes, int termBytes) {}

  RecordedLog(final ConsensusModule.Context context, final File archiveDirectory) {
    this.context = context;
    this.archiveDirectory = archiveDirectory;
    try (RecordingLog log = new RecordingLog(context.clusterDir(), false)) {
      recordingId = log.findLastTermRecordingId();
    }
    if (recordingId < 0) {
      throw new IllegalStateException("nothing is recorded yet");
    }
    client =
        AeronArchive.connect(Contexts.withOwnClient(context.archiveContext().clone()));
    final Recording log = describe(recordingId);
    start = log.start;
    segmentBytes = log.segmentBytes;
    termBytes = log.termBytes;
  }

  @Override
  public void close() {
    client.close();
  }

  /** The position at which the recorded log begins. */
  long start() {
    return start;
  }

  /**
   * Terms that ended before this position concern no member that could still catch up: the
   * uncommitted end of a log is shorter than a segment.
   */
  long termsNeededFrom() {
    return start - segmentBytes;
  }

  /** Removes whole segments before this position. */
  void purge(final long position) throws IOException {
    if (position <= start) {
      return;
    }
    final long segment =
        AeronArchive.segmentFileBasePosition(start, position, termBytes, segmentBytes);
    if (segment > start) {
      client.detachSegments(recordingId, segment);
      start = segment;
    }
    // Deleting a segment can take as long as the heartbeat time-out, so the archive's thread must
    // not do it. This also removes segments that were detached just before a crash.
    for (final Path file : segmentsOf(recordingId).headMap(start - segmentBytes, true).values()) {
      Files.delete(file);
    }
  }

  /** A recording's files, by their first position. */
  private NavigableMap<Long, Path> segmentsOf(final long recording) {
    final String prefix = recording + "-";
    final NavigableMap<Long, Path> files = new TreeMap<>();
    for (final String name : archiveDirectory.list()) {
      if (name.startsWith(prefix) && name.endsWith(SEGMENT_SUFFIX)) {
        final String base = name.substring(prefix.length(), name.length() - SEGMENT_SUFFIX.length());
        files.put(Long.parseLong(base), archiveDirectory.toPath().resolve(name));
      }
    }
    return files;
  }

  /**
   * Removes the recordings of snapshots before this position. That includes recordings which no
   * snapshot lists, as after a kill, and those without files, as in a copy.
   */
  void purgeSnapshots(final long position) {
    final long oldestKept;
    try (RecordingLog log = new RecordingLog(context.clusterDir(), false)) {
      oldestKept =
          log.entries().stream()
              .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT)
              .filter(entry -> entry.logPosition >= position)
              .mapToLong(entry -> entry.recordingId)
              .min()
              .orElse(0);
    }
    final List<Long> old = new ArrayList<>();
    client.listRecordings(
        0,
        MAX_PURGED_RECORDINGS,
        consumerOf(
            recording -> {
              if (recording.id < oldestKept && recording.id != recordingId) {
                old.add(recording.id);
              }
            }));
    old.forEach(client::purgeRecording);
  }

  /**
   * Copies what a member needs to start from this member's state: the log up to this position, and
   * the records of the newest snapshot that is not after snapshotUntil. Returns that snapshot's
   * position. 0: there is none, and the whole log was copied.
   */
  long copyTo(final File directory, final long until, final long snapshotUntil)
      throws IOException {
    awaitRecorded(until);
    final Path cluster = Files.createDirectories(directory.toPath().resolve("cluster"));
    final Path archive = Files.createDirectories(directory.toPath().resolve("archive"));
    Files.copy(
        context.clusterDir().toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME),
        cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
    Files.copy(
        archiveDirectory.toPath().resolve(CatalogFile.NAME), archive.resolve(CatalogFile.NAME));
    final Recording log = describe(recordingId);
    // The copied catalog must show the recording as still active. Only then does recovery search
    // for its end.
    if (log.stop != AeronArchive.NULL_POSITION || log.start != start) {
      throw new IllegalStateException("the recording was interrupted");
    }
    copySegments(log, archive, until);
    return copyNewestSnapshot(cluster, archive, until, snapshotUntil);
  }

  private long copyNewestSnapshot(
      final Path cluster, final Path archive, final long until, final long snapshotUntil)
      throws IOException {
    try (RecordingLog log = new RecordingLog(cluster.toFile(), false)) {
      final long termBase = log.findLastTerm().termBaseLogPosition;
      if (termBase != 0 && termBase >= until) {
        throw new IllegalStateException("a new term has begun after position " + until);
      }
      RecordingLog.Entry latest = log.getLatestSnapshot(0);
      while (latest != null
          && (latest.logPosition > snapshotUntil
                  || !Natives.hasSnapshot(latest.logPosition))) {
        log.invalidateLatestSnapshot();
        latest = log.getLatestSnapshot(0);
      }
      if (latest == null) {
        if (start > 0) {
          throw new IllegalStateException("the snapshot before the start of the log is missing");
        }
        return 0;
      }
      final int[] services = {ConsensusModule.Configuration.SERVICE_ID, 0};
      for (final int service : services) {
        final Recording recording = describe(log.getLatestSnapshot(service).recordingId);
        copySegments(recording, archive, recording.stop);
      }
      return latest.logPosition;
    }
  }

  private void awaitRecorded(final long position) {
    final long deadline = System.nanoTime() + RECORDING_WAIT_NS;
    while (client.getRecordingPosition(recordingId) < position) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("the log is not recorded up to position " + position);
      }
      LockSupport.parkNanos(PAUSE_NS);
    }
  }

  private Recording describe(final long id) {
    final List<Recording> found = new ArrayList<>();
    if (client.listRecording(id, consumerOf(found::add)) != 1) {
      throw new IllegalStateException("the archive has no recording " + id);
    }
    return found.get(0);
  }

  private static RecordingDescriptorConsumer consumerOf(final Consumer<Recording> consumer) {
    return (controlSessionId,
        correlationId,
        id,
        startTimestamp,
        stopTimestamp,
        startPosition,
        stopPosition,
        initialTermId,
        segmentFileLength,
        termBufferLength,
        mtuLength,
        sessionId,
        streamId,
        strippedChannel,
        originalChannel,
        sourceIdentity) ->
        consumer.accept(
            new Recording(id, startPosition, stopPosition, segmentFileLength, termBufferLength));
  }

  /** Full segments never change, so they are linked if the file system supports it. */
  private void copySegments(final Recording recording, final Path to, final long until)
      throws IOException {
    for (final Map.Entry<Long, Path> segment : segmentsOf(recording.id).entrySet()) {
      final long base = segment.getKey();
      final Path from = segment.getValue();
      final Path name = from.getFileName();
      if (base + recording.segmentBytes <= until) {
        link(from, to.resolve(name));
      } else if (base < until) {
        copyPrefix(from, to.resolve(name), until - base);
      }
    }
  }

  private static void link(final Path from, final Path to) throws IOException {
    try {
      Files.createLink(to, from);
    } catch (final UnsupportedOperationException | IOException ex) {
      Files.copy(from, to);
    }
  }

  private static void copyPrefix(final Path from, final Path to, final long bytes)
      throws IOException {
    try (FileChannel source = FileChannel.open(from, StandardOpenOption.READ);
        FileChannel target =
            FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      long done = 0;
      while (done < bytes) {
        final long copied = source.transferTo(done, bytes - done, target);
        if (copied <= 0) {
          throw new IOException(from + " ends early");
        }
        done += copied;
      }
    }
  }
}
