package lockstep.aeron;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;

/**
 * Passes the fragments of an entry to the kernel in one call, which splits them into the same
 * datagrams again (UDP_SEGMENT). Every fragment but the last fills a datagram, as the kernel requires.
 *
 * <p>Aeron takes a fragment for sent while it waits here. If it is never sent, Aeron repairs that
 * like any lost datagram. If the kernel or the network card refuses, each fragment is sent alone.
 *
 * <p>Threads: the one that runs the driver.
 */
final class SegmentedSends {
  // The largest entry, and the rest of the datagram that holds its last fragment.
  private static final int MAX_BYTES = 32 * 1024;

  private final int socket;
  private final ToIntFunction<ByteBuffer> send;
  private final ByteBuffer waiting = ByteBuffer.allocateDirect(MAX_BYTES);
  private int segmentBytes;
  private boolean isRefused;

  /** `send` writes one buffer to the socket, and returns how many bytes it has written. */
  SegmentedSends(final int socket, final ToIntFunction<ByteBuffer> send) {
    this.socket = socket;
    this.send = send;
  }

  int send(final ByteBuffer datagram) {
    final int bytes = datagram.remaining();
    final boolean continues = !isRefused && isUnfinished(datagram);
    if (bytes > waiting.remaining() || bytes > segmentBytes || (continues && bytes < segmentBytes)) {
      flush();
    }
    if (waiting.position() == 0) {
      if (!continues) {
        return send.applyAsInt(datagram);
      }
      segmentBytes = bytes;
    }
    waiting.put(datagram);
    if (!continues) {
      flush();
    }
    return bytes;
  }

  /** Sends what is waiting. Call this when the driver has no more work. */
  void flush() {
    final int bytes = waiting.position();
    if (bytes == 0) {
      return;
    }
    // The option stays off otherwise: where it fails, it makes small datagrams fail too.
    if (bytes > segmentBytes) {
      isRefused =
          !Natives.setSegmentBytes(socket, segmentBytes) || send.applyAsInt(waiting.flip()) < bytes;
      Natives.setSegmentBytes(socket, 0);
    }
    for (int at = 0; at < bytes && (isRefused || bytes == segmentBytes); at += segmentBytes) {
      send.applyAsInt(waiting.limit(Math.min(at + segmentBytes, bytes)).position(at));
    }
    waiting.clear();
  }

  /** Whether the datagram is a fragment that others follow. */
  private static boolean isUnfinished(final ByteBuffer datagram) {
    final int at = datagram.position();
    return datagram.get(at + HeaderFlyweight.TYPE_FIELD_OFFSET) == HeaderFlyweight.HDR_TYPE_DATA
        && (datagram.get(at + HeaderFlyweight.FLAGS_FIELD_OFFSET) & FrameDescriptor.END_FRAG_FLAG) == 0;
  }
}
