package lockstep.aeron;

import io.aeron.driver.NameResolverAgent;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Resolves the members' names without waiting for a slow name server.
 *
 * <p>The driver resolves all names on one thread, and an election opens several channels. So each
 * lookup runs on a thread of its own, and the last known address stands in for a late response.
 */
final class KnownNames implements NameResolverAgent {
  /** A healthy name server responds within this time, so a moved member is found at once. */
  private static final long PATIENCE_MS = 20;

  /** For a name without an address. A starting node needs at least its own. */
  private static final long FIRST_PATIENCE_MS = 10_000;

  private static final class Name {
    private final String text;
    private volatile InetAddress address;
    private CompletableFuture<Void> lookup;
    private CompletableFuture<Void> patience;

    Name(final String text) {
      this.text = text;
    }

    /** Completes when the current lookup has ended, or has taken too long. */
    synchronized CompletableFuture<Void> refresh() {
      if (lookup == null || lookup.isDone()) {
        final long patienceMs = lookup == null && address == null ? FIRST_PATIENCE_MS : PATIENCE_MS;
        lookup = CompletableFuture.runAsync(this::lookUp, KnownNames::startThread);
        patience = lookup.copy().completeOnTimeout(null, patienceMs, TimeUnit.MILLISECONDS);
      }
      return patience;
    }

    private void lookUp() {
      try {
        address = InetAddress.getByName(text);
      } catch (final UnknownHostException ignored) {
        // A stopped container has no name. Datagrams to its last address do no harm.
      }
    }
  }

  private final Map<String, Name> names = new ConcurrentHashMap<>();

  /** Looks up all names at once, so that no election is the first to need one. */
  KnownNames(final String[] hosts) {
    inherit(System.getenv().getOrDefault("LOCKSTEP_KNOWN_NAMES", ""));
    for (final String host : hosts) {
      if (!isNumeric(host)) {
        names.computeIfAbsent(host, Name::new).refresh();
      }
    }
  }

  /** Takes the addresses that this process knew before it restarted itself: see resolve.h. */
  private void inherit(final String text) {
    for (final String entry : text.split(" ")) {
      final String[] parts = entry.split("=");
      if (parts.length == 2 && isNumeric(parts[1]) && !names.containsKey(parts[0])) {
        names.computeIfAbsent(parts[0], Name::new).address = parse(parts[1]);
      }
    }
  }

  private static InetAddress parse(final String numeric) {
    final Name literal = new Name(numeric);
    literal.lookUp();
    return literal.address;
  }

  private static boolean isNumeric(final String host) {
    return host.indexOf(':') >= 0 || host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
  }

  private static void startThread(final Runnable lookup) {
    final Thread thread = new Thread(lookup, "names");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public InetAddress resolve(final String host, final String parameter, final boolean isRepeat) {
    if (isNumeric(host)) {
      return parse(host);
    }
    final Name name = names.computeIfAbsent(host, Name::new);
    name.refresh().join();
    return name.address;
  }
}
