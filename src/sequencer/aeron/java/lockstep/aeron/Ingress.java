package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.logbuffer.BufferClaim;
import java.util.concurrent.TimeUnit;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes to the log through the consensus module's IPC ingress.
 *
 * <p>The first leader opens one session for the lifetime of the cluster. Each later leader finds
 * the session in its replicated state and uses it immediately, with a publication that it created
 * at startup.
 *
 * <p>Threads: the sequencer thread.
 */
final class Ingress {
  static final long REFUSED = 0;
  static final long BACK_PRESSURED = -1;

  private static final int INGRESS_STREAM = AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;
  // The largest entry and Aeron's two headers. The module splits an entry to fit the log's MTU.
  private static final int MAX_FRAME_BYTES = 8192 + 64;
  private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

  private final Aeron aeron;
  private final IdleStrategy idle;
  private final String ipcChannel;
  private final ExclusivePublication publication;
  private final BufferClaim claim = new BufferClaim();
  private final SessionMessageHeaderEncoder header = new SessionMessageHeaderEncoder();
  private final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
  private AeronCluster.AsyncConnect connecting;
  // Kept open: closing it would close the session that all leaders share.
  private AeronCluster opened;

  /** `idle` waits for the driver in poll, when the member that opened the session is re-elected. */
  Ingress(final Aeron aeron, final int termBytes, final IdleStrategy idle) {
    this.aeron = aeron;
    this.idle = idle;
    ipcChannel = "aeron:ipc?term-length=" + termBytes;
    publication = aeron.addExclusivePublication(ipcChannel + "|mtu=" + MAX_FRAME_BYTES, INGRESS_STREAM);
    header.wrapAndApplyHeader(
        new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]), 0, new MessageHeaderEncoder());
  }

  boolean isConnected() {
    return publication.isConnected();
  }

  /** Opens a session, one step per call, until the service sees the session in the log. */
  int connect() {
    if (connecting == null) {
      connecting =
          AeronCluster.asyncConnect(
              new AeronCluster.Context()
                  .aeron(aeron)
                  .ownsAeronClient(false)
                  .idleStrategy(idle)
                  .ingressChannel(ipcChannel)
                  .egressChannel("aeron:ipc?term-length=64k|alias=lockstep-egress")
                  .messageTimeoutNs(CONNECT_TIMEOUT_NS));
      return 1;
    }
    try {
      final AeronCluster client = connecting.poll();
      if (client != null) {
        opened = client;
        connecting = null;
        return 1;
      }
    } catch (final RuntimeException ex) {
      Natives.report("the log's ingress could not be opened: " + ex.getMessage(), false);
      stopConnecting();
    }
    return 0;
  }

  void stopConnecting() {
    if (connecting != null) {
      connecting.close();
      connecting = null;
    }
  }

  /** Drains the session's responses, so that their buffer does not fill up. */
  int poll() {
    return opened == null ? 0 : opened.pollEgress();
  }

  /** Copies one entry into the ingress. Returns its position, or one of the constants above. */
  long append(final long address, final int length, final long term, final long session) {
    final long result = publication.tryClaim(AeronCluster.SESSION_HEADER_LENGTH + length, claim);
    if (result <= 0) {
      return result == Publication.NOT_CONNECTED || result == Publication.CLOSED
          ? REFUSED
          : BACK_PRESSURED;
    }
    final MutableDirectBuffer buffer = claim.buffer();
    final int offset = claim.offset();
    header.leadershipTermId(term).clusterSessionId(session).timestamp(0);
    buffer.putBytes(offset, header.buffer(), 0, AeronCluster.SESSION_HEADER_LENGTH);
    entry.wrap(address, length);
    buffer.putBytes(offset + AeronCluster.SESSION_HEADER_LENGTH, entry, 0, length);
    claim.commit();
    return result;
  }
}
