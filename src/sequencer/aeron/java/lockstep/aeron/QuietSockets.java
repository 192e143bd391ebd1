package lockstep.aeron;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * By default the driver polls every socket in every duty cycle, which takes longer than the rest of
 * the cycle. With these classes it reads only the sockets that C++ reports as readable.
 */
final class QuietSockets {
  private static final int PORT_BITS = 16;

  /**
   * The readable sockets in this duty cycle; see Natives.readablePorts. Set by IoCycles. Before
   * its first cycle, -1 makes the starting thread read all sockets.
   */
  static long readable = -1;

  /** Sends the leader's log; null while there is none. */
  static SegmentedSends logSends;

  private QuietSockets() {}

  static MediaDriver.Context use(final MediaDriver.Context context) {
    return context
        .receiveChannelEndpointSupplier(Receiving::new)
        .sendChannelEndpointSupplier(Sending::new);
  }

  static boolean isReadable(final int port) {
    for (long ports = readable; ports != 0; ports >>>= PORT_BITS) {
      if ((ports & 0xFFFF) == port) {
        return true;
      }
    }
    return readable == -1;
  }

  static int portOf(final DatagramChannel channel) {
    try {
      return ((InetSocketAddress) channel.getLocalAddress()).getPort();
    } catch (final IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static final class Receiving extends ReceiveChannelEndpoint {
    private int port;

    Receiving(
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
      super(channel, dispatcher, status, context);
    }

    @Override
    public void openDatagramChannel(final AtomicCounter status) {
      super.openDatagramChannel(status);
      port = portOf(receiveDatagramChannel);
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
      return isReadable(port) ? super.receive(buffer) : null;
    }
  }

  private static final class Sending extends SendChannelEndpoint {
    private int port;
    private SegmentedSends segmented;

    Sending(
        final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
      super(channel, status, context);
    }

    @Override
    public void openDatagramChannel(final AtomicCounter status) {
      super.openDatagramChannel(status);
      port = portOf(receiveDatagramChannel);
      if (udpChannel().isManualControlMode()) { // only the log has several destinations
        segmented = new SegmentedSends(DriverSockets.descriptorOf(sendDatagramChannel), super::send);
        logSends = segmented;
      }
    }

    @Override
    public int send(final ByteBuffer buffer) {
      return segmented == null ? super.send(buffer) : segmented.send(buffer);
    }

    @Override
    public void close() {
      if (segmented != null && logSends == segmented) {
        logSends = null;
      }
      super.close();
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
      return isReadable(port) ? super.receive(buffer) : null;
    }
  }
}
