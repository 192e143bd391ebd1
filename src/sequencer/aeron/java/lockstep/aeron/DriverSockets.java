package lockstep.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.WildcardPortManager;
import java.lang.reflect.Field;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes the descriptors of the driver's sockets to C++, which waits for them (socket_waiter.h).
 *
 * <p>Threads: the one that runs the driver.
 */
final class DriverSockets {
  private static Field descriptor;

  private final List<Selector> selectors = new ArrayList<>();
  private boolean hasNew = true;

  /** The driver asks for a port whenever it opens a socket. */
  private final class WatchedPorts implements PortManager {
    private final PortManager ports;

    WatchedPorts(final boolean isSender) {
      ports = new WildcardPortManager(WildcardPortManager.EMPTY_PORT_RANGE, isSender);
    }

    @Override
    public InetSocketAddress getManagedPort(
        final UdpChannel channel, final InetSocketAddress bindAddress) throws BindException {
      hasNew = true;
      return ports.getManagedPort(channel, bindAddress);
    }

    @Override
    public void freeManagedPort(final InetSocketAddress bindAddress) {
      ports.freeManagedPort(bindAddress);
    }
  }

  MediaDriver launch(final MediaDriver.Context context) throws ReflectiveOperationException {
    descriptor = Internals.field(Class.forName("sun.nio.ch.DatagramChannelImpl"), "fdVal");
    final MediaDriver driver =
        MediaDriver.launch(
            context
                .receiverPortManager(new WatchedPorts(false))
                .senderPortManager(new WatchedPorts(true)));
    for (final String name : List.of("dataTransportPoller", "controlTransportPoller")) {
      selectors.add((Selector) Internals.valueOf(Internals.valueOf(context, name), "selector"));
    }
    return driver;
  }

  static int descriptorOf(final DatagramChannel channel) {
    try {
      return descriptor.getInt(channel);
    } catch (final IllegalAccessException ex) {
      throw new IllegalStateException(ex);
    }
  }

  /** Call this between the driver's duty cycles. */
  void reportNew() {
    if (!hasNew) {
      return;
    }
    hasNew = false;
    for (final Selector selector : selectors) {
      for (final SelectionKey key : selector.keys()) {
        if (key.isValid() && key.channel() instanceof DatagramChannel channel) {
          Natives.watchSocket(descriptorOf(channel), QuietSockets.portOf(channel));
        }
      }
    }
  }
}
