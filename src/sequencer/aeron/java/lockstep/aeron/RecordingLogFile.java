package lockstep.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The consensus module's list of terms and snapshots. Aeron keeps all of it in memory.
 *
 * <p>Threads: the sequencer thread owns it.
 */
final class RecordingLogFile extends CompactedFile {
  private static final String CHANNEL = "fileChannel";
  private static final int ENTRY_BYTES = 64;
  private static final int SLACK_BYTES = 128 * ENTRY_BYTES; // 64 snapshots

  private final RecordingLog log;
  private FileChannel channel;
  private volatile long snapshotsFrom;
  private volatile long termsFrom;

  RecordingLogFile(final ConsensusModule.Context context) throws ReflectiveOperationException {
    super(
        context.clusterDir().toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME),
        SLACK_BYTES,
        context.fileSyncLevel() > 0);
    log = context.recordingLog();
    channel = (FileChannel) Internals.valueOf(log, CHANNEL);
    Internals.replace(log, CHANNEL, channel);
  }

  /** Snapshots before the first position, and terms that ended before the second, may be dropped. */
  void keepFrom(final long snapshotsFrom, final long termsFrom) {
    this.snapshotsFrom = snapshotsFrom;
    this.termsFrom = termsFrom;
  }

  @Override
  protected long usedBytes() {
    return (long) log.nextEntryIndex() * ENTRY_BYTES;
  }

  @Override
  protected ByteBuffer liveBytes() {
    final List<RecordingLog.Entry> live = log.entries().stream().filter(this::isLive).toList();
    final ByteBuffer bytes =
        ByteBuffer.allocate(live.size() * ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    int offset = 0;
    for (final RecordingLog.Entry entry : live) {
      bytes
          .putLong(offset + RecordingLog.RECORDING_ID_OFFSET, entry.recordingId)
          .putLong(offset + RecordingLog.LEADERSHIP_TERM_ID_OFFSET, entry.leadershipTermId)
          .putLong(offset + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, entry.termBaseLogPosition)
          .putLong(offset + RecordingLog.LOG_POSITION_OFFSET, entry.logPosition)
          .putLong(offset + RecordingLog.TIMESTAMP_OFFSET, entry.timestamp)
          .putInt(offset + RecordingLog.SERVICE_ID_OFFSET, entry.serviceId)
          .putInt(offset + RecordingLog.ENTRY_TYPE_OFFSET, entry.type);
      offset += ENTRY_BYTES;
    }
    return bytes;
  }

  private boolean isLive(final RecordingLog.Entry entry) {
    if (entry.type != RecordingLog.ENTRY_TYPE_TERM) {
      return entry.isValid && entry.logPosition >= snapshotsFrom;
    }
    final RecordingLog.Entry next = log.findTermEntry(entry.leadershipTermId + 1);
    return entry.isValid && (next == null || next.termBaseLogPosition >= termsFrom);
  }

  @Override
  protected void reopen(final int bytes) throws IOException, NoSuchFieldException {
    channel.close();
    channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    Internals.replace(log, CHANNEL, channel);
    log.reload();
  }
}
